/** Drills on three nodes of kubeadm. kubectl judges. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { needClients } from "../recovery/real-clients.ts";
import { expectNoTraces, verdictsIn } from "./drill-traces.ts";
import { KubeadmCluster } from "./kubeadm-cluster.ts";
import { said } from "./operator.ts";

let cluster: KubeadmCluster;

beforeAll(async () => {
  needClients();
  cluster = await KubeadmCluster.adopted();
}, 1_800_000);
afterAll(() => cluster?.lab.destroy());

test.each(["kill-leader", "freeze-leader", "isolate-follower", "lose-data"])(
  "%s holds, and every API server serves afterwards",
  async (fault) => {
    const ended = await cluster.quorate("drill", fault, "--yes", "--name", "etcd", "--json");
    expect(verdictsIn(ended.stdout), said(ended).slice(-3_000)).toEqual([`${fault}: held`]);
    await expectNoTraces(cluster.nodes);
    await cluster.expectEverywhere([]);
  },
  1_800_000,
);
