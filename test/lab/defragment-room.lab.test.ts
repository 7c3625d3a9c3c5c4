/** A defragmentation on a disk without room for a second copy, with an etcd that crashes then. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { createLab, tutorialHosts, type Lab } from "./lab.ts";
import { Operator } from "./operator.ts";
import { said } from "../support/ended.ts";

let lab: Lab;
let operator: Operator;

beforeAll(async () => {
  lab = await createLab({ hosts: tutorialHosts.slice(0, 1) });
  await lab.host("etcd-host0").must("mkdir /small && mount -t tmpfs -o size=700m,mode=0755 small /small");
  operator = await Operator.of(lab, { version: "3.4.23", more: "allow-single: true\npaths: { data: /small/etcd }" });
  const up = await operator.quorate(["up", "--yes"]);
  expect(up.code, said(up)).toBe(0);
});
afterAll(() => lab?.destroy());

test("the plan names the lack of room, and etcdctl shows the crash", async () => {
  const host = lab.host("etcd-host0");
  const pid = (): Promise<string> => host.must("systemctl show -P MainPID etcd");
  const etcdctl = await operator.exportedEtcdctl();
  for (let count = 0; count < 40; count += 1) await etcdctl(["put", `/key/${count}`, "x".repeat(100_000)]);
  await host.must("head -c 700M /dev/zero >/small/filler; truncate -s -1M /small/filler");
  const before = await pid();

  const planned = await operator.quorate(["defrag", "--force", "--accept-downtime"]);
  // The size that etcd reports for the same keys differs from run to run.
  const [{ Status }] = JSON.parse((await etcdctl(["endpoint", "status", "-w", "json"])).stdout);
  const inUse = Math.round(Status.dbSizeInUse / 2 ** 20);
  expect(inUse).toBeGreaterThanOrEqual(4);
  expect(inUse).toBeLessThanOrEqual(5);
  const [, needed] =
    /has only \S+ [KM]iB free, and a defragmentation needs up to (\S+) MiB/.exec(
      said(planned).replaceAll(/\s+/g, " "),
    ) ?? [];
  expect(Number(needed)).toBeCloseTo(Status.dbSizeInUse / 2 ** 20, 0);
  expect(await pid()).toBe(before);

  await etcdctl(["defrag"]);
  await etcdctl(["put", "/key/later", "value"]);
  await expect.poll(pid, { timeout: 60_000 }).not.toBe(before);
});
