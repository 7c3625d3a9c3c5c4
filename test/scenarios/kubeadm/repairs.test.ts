/**
 * `restore`, `rebuild` and `recover` on nodes of kubeadm.
 * @module-tag slow
 */
import { describe, expect, it } from "vitest";
import { gatherEvidence } from "../../../src/engine/diagnosis/evidence/gather.ts";
import { attempt } from "../../fake/attempt.ts";
import { adoptedNodes, type KubeadmWorld } from "../../fake/kubeadm/kubeadm-world.ts";
import { rebuild, recover } from "../../fake/kubeadm/repairs.ts";
import { killedIn, restore, undo } from "../../fake/restoring.ts";
import { codesOf, expectDone, expectWhole, foundings, kubeadmFiles } from "./expectations.ts";
import { orderOf, stepsOf, upgradeAll, watchApiServers } from "./expectations.ts";

const clusterIdIn = (world: KubeadmWorld): string | undefined => world.kubelet("a").process?.identity.clusterId;

async function withLostData(names: readonly string[], isUpgraded: boolean): Promise<KubeadmWorld> {
  const world = await adoptedNodes();
  if (isUpgraded) await upgradeAll(world);
  await world.loseData(...names);
  return world;
}

describe("a restore", () => {
  it("stops all API servers before any member, and starts them when the new cluster is checked", async () => {
    const run = await restore(await adoptedNodes());
    const stops = ["send-data", "stop-control-plane", "stop-member", "exchange-data"] as const;
    const order = orderOf(run, ...stops, "start-member", "check-restored", "start-control-plane");
    expect(order).toEqual([
      ...stops.map((kind) => `${kind} a b c`),
      "start-member a b c",
      "check-restored a",
      "start-control-plane a b c a b c",
    ]);
  });

  it.each([1, 3, 5])("gives %i nodes a new cluster, and leaves kubeadm's files as they are", async (count) => {
    const world = await adoptedNodes(count);
    const [files, clusterId] = [kubeadmFiles(world), clusterIdIn(world)];
    expectDone(await restore(world));
    expect(clusterIdIn(world)).not.toBe(clusterId);
    expect(kubeadmFiles(world)).toEqual(files);
    await expectWhole(world);
    await world.rebootAll();
    await expectWhole(world, "after a reboot");
  });

  it.each([false, true])(
    "replaces what kubelet has started after all data was lost; upgraded: %s",
    async (upgraded) => {
      const world = await withLostData(["a", "b", "c"], upgraded);
      expect((await recover(world)).map(codesOf)).toEqual([["E_NO_SURVIVOR"]]);
      expectDone(await restore(world));
      await expectWhole(world);
    },
  );

  it("keeps `destroy` from giving back nodes that it has stopped", async () => {
    const world = await adoptedNodes();
    await restore(world, killedIn("record on each host that the restored data"));
    const run = await attempt(world, { goal: "absent" });
    expect([run.report, codesOf(run)]).toEqual([undefined, ["E_UNFINISHED"]]);
  });

  it("is undone with API servers that keep nothing of the restored data", async () => {
    const world = await adoptedNodes();
    const clusterId = clusterIdIn(world);
    await restore(world, killedIn("finish the restore"));
    expectDone(await undo(world));
    expect(clusterIdIn(world)).toBe(clusterId);
    await expectWhole(world);
  });
});

describe("a rebuild", () => {
  it.each(["a", "b", "c"])("of %s founds no cluster, and keeps the other API servers ready", async (name) => {
    const world = await adoptedNodes();
    await upgradeAll(world);
    const [files, fewestReady] = [kubeadmFiles(world), watchApiServers(world)];
    expectDone(await rebuild(world, name));
    expect([foundings(world), fewestReady(), kubeadmFiles(world)]).toEqual([[0, 0, 0], 2, files]);
    await expectWhole(world);
  });

  it("moves the data while the pod is stopped, and starts the API server beside a voter", async () => {
    const run = await rebuild(await adoptedNodes(), "b");
    const leaving = ["remove-member", "stop-control-plane", "stop-member", "move-aside"] as const;
    const kinds = [...leaving, "add-member", "start-member", "promote-member", "start-control-plane"] as const;
    expect(orderOf(run, ...kinds)).toEqual(kinds.map((kind) => `${kind} b`));
  });

  it("that was killed after the removal is finished, and not done twice", async () => {
    const world = await adoptedNodes();
    await rebuild(world, "b", killedIn("stop the control plane"));
    const run = await rebuild(world, "b");
    expectDone(run);
    expect(orderOf(run, "remove-member", "add-member")).toEqual(["add-member b"]);
  });

  it("is refused while another member is down", async () => {
    const world = await adoptedNodes();
    world.machine("c").powerOff();
    const { plan, report } = await rebuild(world, "b");
    expect(report).toBeUndefined();
    expect(plan?.problems.map(({ severity }) => severity)).toContain("refuse");
  });
});

/** By its place among the nodes, a member without data panics, fails to join, or founds a cluster. */
describe.each([false, true])("a recovery; upgraded: %s", (isUpgraded) => {
  it.each(["a", "b", "c"])("rebuilds %s when it has lost its data", async (name) => {
    const world = await withLostData([name], isUpgraded);
    const [founded, fewestReady] = [foundings(world), watchApiServers(world)];
    const repairs = await recover(world);
    expect(repairs.map(({ diagnosis }) => diagnosis)).toMatchObject([
      { case: "damaged-member", members: [name] },
      { case: "healthy" },
    ]);
    expectDone(repairs[0]);
    expect([foundings(world), fewestReady()]).toEqual([founded, 2]);
    await expectWhole(world);
  });

  it.each([
    ["a", ["b", "c"]],
    ["b", ["a", "c"]],
    ["c", ["a", "b"]],
  ])("continues from %s when the others have lost their data", async (survivor, lost) => {
    const world = await withLostData(lost, isUpgraded);
    const [files, founded] = [kubeadmFiles(world), foundings(world)];
    const [repair] = await recover(world);
    expect(repair?.diagnosis).toMatchObject({ case: "quorum-lost", choice: { survivor } });
    expectDone(repair);
    expect([kubeadmFiles(world), foundings(world)]).toEqual([files, founded]);
    await expectWhole(world);
  });
});

describe("a member that has bootstrapped an empty cluster", () => {
  it("keeps `up` from doing anything", async () => {
    const { plan, report } = await attempt(await withLostData(["b"], true));
    expect(report).toBeUndefined();
    expect(plan?.problems).toContainEqual(expect.objectContaining({ code: "E_DATA_LOST", member: "b" }));
  });

  it("is no serving member in the evidence of an alert or a failed run", async () => {
    const world = await withLostData(["b"], true);
    const { observation } = await gatherEvidence(world.spec, world.session());
    expect(observation.etcd["b"]).toMatchObject({ state: "silent", kind: "founded-anew" });
  });

  it("is not taken for the cluster when it is the first node, which has the cluster's ID", async () => {
    const world = await adoptedNodes();
    const clusterId = clusterIdIn(world);
    for (const name of ["b", "c"]) world.kubelet(name).stop();
    await world.loseData("a");
    expect([clusterIdIn(world), world.kubelet("a").apiServer]).toEqual([clusterId, { ready: "yes" }]);
    await recover(world);
    expect(world.kubelet("a").process?.identity.history).toBeUndefined();
    await expectWhole(world);
  });
});

describe("the survivor of a recovery", () => {
  it("serves its API server before the others join", async () => {
    const [repair] = await recover(await withLostData(["b", "c"], false));
    const order = repair && orderOf(repair, "stop-control-plane", "remove-others", "start-control-plane", "add-member");
    expect(order?.slice(0, 4)).toEqual([
      "stop-control-plane a b c",
      "remove-others a",
      "start-control-plane a",
      "add-member b",
    ]);
  });

  it("is no false alarm when it stays alone, although it is the first node and its data is new", async () => {
    const world = await adoptedNodes();
    for (const name of ["b", "c"]) world.machine(name).powerOff();
    await world.wait();
    await recover(world, { gone: ["b", "c"] });
    await world.wait();
    expect(world.kubelet("a").apiServer).toEqual({ ready: "yes" });
    const [again] = await recover(world);
    expect([again?.diagnosis.case, again && stepsOf(again)]).toEqual(["healthy", []]);
    expect(codesOf(await attempt(world))).not.toContain("E_DATA_LOST");
  });

  it("gets back the nodes that return with their old data", async () => {
    const world = await adoptedNodes();
    for (const name of ["b", "c"]) world.machine(name).powerOff();
    await world.wait();
    await recover(world, { gone: ["b", "c"] });
    for (const name of ["b", "c"]) world.machine(name).powerOn();
    await world.wait();
    const repairs = await recover(world);
    expect(repairs.map(({ diagnosis }) => diagnosis.case)).toEqual([
      "old-members",
      "damaged-member",
      "damaged-member",
      "healthy",
    ]);
    await expectWhole(world);
  });
});
