/**
 * Drills on three nodes of kubeadm. kubectl judges.
 * @module-tag control-plane
 */
import { expect } from "vitest";
import { testOn } from "../harness/fixture.ts";
import { needClients } from "../recovery/real-clients.ts";
import { expectNoTraces, verdictsIn } from "./drill-traces.ts";
import { StaticPods } from "../harness/drivers/static-pods.ts";
import { said } from "../support/ended.ts";

needClients();
const test = testOn(() => StaticPods.adopted());

test.for(["kill-leader", "freeze-leader", "isolate-follower", "lose-data"])(
  "%s holds, and every API server serves afterwards",
  { timeout: 1_800_000 },
  async (fault, { cluster, place }) => {
    const ended = await cluster.run("drill", fault, "--yes", "--name", "etcd", "--json");
    expect(verdictsIn(ended.stdout), said(ended).slice(-3_000)).toEqual([`${fault}: held`]);
    await expectNoTraces(place.nodes);
    await place.expectEverywhere([]);
  },
);
