/**
 * The same settings give the same description in a unit, a container and a pod, whether the member runs or not.
 * @module-tag slow
 */
import { posix } from "node:path";
import { beforeAll, expect, test } from "vitest";
import { inWorkFolder } from "../../src/base/files/work-folder.ts";
import { seed } from "../support/matrix.ts";
import { issueCertificates, placesFor, readers, type Described } from "./readers.ts";
import { drawShape, titleOf, type Shape } from "./shapes.ts";
import { startLogOf } from "./start-log.ts";

const site = { root: "/srv/kv", program: "/usr/local/bin/etcd", ports: [12379, 12380] };
const shapes = Array.from({ length: 120 }, (_, index) => drawShape(1_000 * seed + index, site));

let pems: Record<string, string> = {};
beforeAll(() => inWorkFolder(async (folder) => void (pems = issueCertificates(folder))));

function trustFor({ traits: { tls } }: Shape): Described["trust"] {
  if (tls === "none") return {};
  return tls === "auto"
    ? { isUnverified: true }
    : { ca: pems["ca.crt"], cert: pems["both.crt"], key: pems["both.key"] };
}

test.each(shapes.map((shape) => [titleOf(shape), shape] as const))("%s", async (_, shape) => {
  const { settings, final, traits } = shape;
  const data = posix.resolve(final.directory, settings["data-dir"] ?? "a.etcd");
  const wal = posix.resolve(final.directory, settings["wal-dir"] ?? `${data}/member/wal`);
  const certificates = Object.fromEntries(Object.entries(pems).map(([name, pem]) => [`${site.root}/tls/${name}`, pem]));
  const urls = { clientUrl: settings["advertise-client-urls"], peerUrl: settings["initial-advertise-peer-urls"] };
  // A log may be gone, and then what can be read must be enough.
  const logs = traits.script === "none" || traits.script === "read" ? [startLogOf(shape), []] : [startLogOf(shape)];
  for (const [platform, read] of Object.entries(readers))
    for (const isRunning of [true, false])
      for (const log of logs)
        expect(
          await read({ shape, isRunning, log, certificates }),
          `in a ${platform} that is ${isRunning ? "up" : "down"}, with ${log.length} lines of log`,
        ).toEqual({ name: "a", ...urls, ...placesFor(platform, shape, data, wal), trust: trustFor(shape) });
});
