/** The room that a recovery asks for is enough for the survivor to take writes. etcdctl judges. */
import { statfsSync } from "node:fs";
import { expect, onTestFinished, test } from "vitest";
import { createLab } from "./lab.ts";
import { mountLoopDisk } from "./loop-disk.ts";
import { Operator } from "./operator.ts";
import { said } from "../support/ended.ts";

const mebibyte = 2 ** 20;

test("a recovery is refused with too little room, and with just enough the survivor takes writes", async () => {
  const lab = await createLab({ startsOff: true });
  onTestFinished(() => lab.destroy());
  const survivor = lab.host("etcd-host0");
  const disk = await mountLoopDisk(survivor, "/srv");
  await Promise.all(lab.hosts.map((host) => host.boot()));
  const operator = await Operator.of(lab, { more: "paths: { data: /srv/etcd }" });
  expect((await operator.quorate(["up", "--yes"])).code).toBe(0);
  // A member that is killed does not give its spare WAL file back.
  for (const host of lab.hosts) await host.must("systemctl kill --signal=KILL etcd; systemctl stop etcd");
  for (const host of lab.hosts.slice(1)) await host.must("rm -r /srv/etcd/member");

  async function recoverWith(freeMiB: number): Promise<string> {
    await survivor.must("rm -f /srv/filler && sync");
    const { bavail, bsize } = statfsSync(disk);
    await survivor.must(`fallocate -l ${bavail * bsize - freeMiB * mebibyte} /srv/filler`);
    return said(await operator.quorate(["recover", "--yes", "--name", "lab"])).replaceAll(/\s+/g, " ");
  }
  const refused = await recoverWith(20);
  expect(refused).toMatch(/^exit 1 .*E_NO_SPACE/);
  const asked = Number(/the recovery needs (\d+) MiB/.exec(refused)?.[1]);
  expect(await recoverWith(asked + 1)).toMatch(/^exit 0 /);

  const etcdctl = await operator.exportedEtcdctl({ ETCDCTL_ENDPOINTS: `https://${survivor.address}:2379` });
  const codes = new Set<number>();
  for (let index = 0; index < 100; index += 1)
    codes.add((await etcdctl(["put", `key-${index}`, "x".repeat(100_000)])).code);
  expect([[...codes], await survivor.must("systemctl show --value -p NRestarts etcd")]).toEqual([[0], "0\n"]);
}, 400_000);
