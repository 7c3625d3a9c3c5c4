/** The logins from which the peer ports are dialled take a second for a dead host, so they do not wait for the files. */
import { expect, test, vi } from "vitest";
import type { Through } from "../../src/adapters/etcd/cluster.ts";
import { planRecovery } from "../../src/jobs/recover/plan-recovery.ts";
import { adoptedNodes } from "../fake/kubeadm/kubeadm-world.ts";

test.each([
  [["b", "c"], 3, "quorum-lost"],
  [[], 0, "healthy"],
])("with the data of %j lost, %i ways are opened, and the survey waits for none", async (lost, ways, found) => {
  const world = await adoptedNodes();
  await world.loseData(...lost);
  const peerThrough = vi.fn<Through>(() => new Promise(() => undefined));
  const { diagnosis } = await planRecovery(world.spec, { ...world.session(), peerThrough });
  expect([peerThrough.mock.calls.length, diagnosis.case]).toEqual([ways, found]);
});
