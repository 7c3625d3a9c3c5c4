/** etcd 3.4 adds no member while a voter is down, so the second damaged member must not keep the first from joining. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { said } from "../support/ended.ts";
import { freePorts } from "../support/free-ports.ts";
import { harm } from "../harness/harms.ts";
import { BrokenCluster } from "./broken-cluster.ts";

const cluster = new BrokenCluster("3.4.23");
afterAll(() => cluster.leave());

test("one recover rebuilds two members of five", async () => {
  await cluster.init(cluster.version);
  const file = join(cluster.folder, "cluster.yaml");
  const ports = await freePorts(4);
  const more = [0, 1].map(
    (at) => `  etcd-${at + 3}: { client: { port: ${ports[at]} }, peer: { port: ${ports[at + 2]} } }\n`,
  );
  writeFileSync(file, readFileSync(file, "utf8").replace(/^ {2}etcd-2: .*\n/m, `$&${more.join("")}`));
  await cluster.must("up", "--yes");
  await cluster.etcdctl("put", "/key", "kept");
  await harm(cluster, "database overwritten", ["etcd-1", "etcd-3"]);

  const repaired = await cluster.quorate("recover", "--yes");
  expect(repaired.code, said(repaired)).toBe(0);
  for (const index of [0, 1, 2, 3, 4])
    expect(await cluster.etcdctlAt(`etcd-${index}`, "get", "/key", "--print-value-only")).toBe("kept\n");
});
