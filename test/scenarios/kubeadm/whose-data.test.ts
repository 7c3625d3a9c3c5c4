/**
 * Nodes of kubeadm that serve, and whose data is not what it seems.
 * @module-tag slow
 */
import { describe, expect, it } from "vitest";
import { clusterIdOf } from "../../../src/adapters/etcd/identity.ts";
import { markerPath } from "../../../src/adapters/host/host.ts";
import { observe } from "../../../src/engine/observe/observe.ts";
import { observeVerdict } from "../../../src/engine/diagnosis/verdict/observe-answers.ts";
import { attempt } from "../../fake/attempt.ts";
import { placeOf, writeIdentity } from "../../fake/fake-identity.ts";
import { adoptedNodes, type KubeadmWorld } from "../../fake/kubeadm/kubeadm-world.ts";
import { recover } from "../../fake/kubeadm/repairs.ts";
import { restore } from "../../fake/restoring.ts";
import { codesOf, expectDone, expectWhole, orderOf } from "./expectations.ts";

/** The state, and the IDs of the causes. */
async function verdictOf(world: KubeadmWorld): Promise<string[]> {
  const session = world.session();
  const { state, causes } = await observeVerdict(world.spec, session, await observe(world.spec, session, []));
  await session.close();
  return [state, ...causes.map(({ id }) => id)];
}

describe("the only node, which kubelet has started without its data,", () => {
  it.each(["the same ID", "another ID"])("is named with %s, and restored", async (id) => {
    const world = await adoptedNodes(1);
    if (id === "another ID") expectDone(await restore(world));
    await world.wait();
    expect(await verdictOf(world)).toEqual(["healthy"]);
    await world.loseData("a");
    expect(await verdictOf(world)).toEqual(["degraded", "data-replaced"]);
    expect(codesOf(await attempt(world))).toEqual(["E_DATA_LOST"]);
    expect((await recover(world)).map(codesOf)).toEqual([["E_DATA_LOST"]]);
    expectDone(await restore(world));
    await expectWhole(world);
    expect(await verdictOf(world)).toEqual(["healthy"]);
  });

  it("is healthy once the operator has accepted its data", async () => {
    const world = await adoptedNodes(1);
    await world.loseData("a");
    const run = await attempt(world, { replaceData: ["a"] });
    expectDone(run);
    expect(orderOf(run, "mark-member", "move-aside", "stop-member")).toEqual(["mark-member a"]);
    expect(await verdictOf(world)).toEqual(["healthy"]);
  });
});

it("data on no volume of the node is named, and no restore begins", async () => {
  const world = await adoptedNodes();
  const { files, member } = world.machine("b");
  // The cluster file agrees with the flag, so only the volume shows the fault.
  const edited = files.text(member.paths.unit)?.replace("mountPath: /var/lib/etcd", "mountPath: /var/lib/other") ?? "";
  files.write(member.paths.unit, edited, { mode: "0600", owner: "root", group: "root" });
  expect(await verdictOf(world)).toEqual(["degraded", "data-in-container"]);
  const run = await restore(world);
  expect([run.report, codesOf(run)]).toEqual([undefined, ["E_DATA_ELSEWHERE"]]);
});

async function restoredByDefault(): Promise<KubeadmWorld> {
  const world = await adoptedNodes(1);
  const machine = world.machine("a");
  const voter = { id: "8e9e05c52164694d", name: "default", peerUrl: "http://localhost:2380" };
  machine.loseData();
  const identity = { clusterId: clusterIdOf([voter.id]), memberId: voter.id, voters: [voter] };
  writeIdentity(machine.files, placeOf(machine.member), identity, { owner: "root", group: "root" });
  await world.wait();
  return world;
}

it("a node that etcdutl has restored with its default peer URL is one member, and `up` updates the URL", async () => {
  const world = await restoredByDefault();
  expect(await verdictOf(world)).toEqual(["degraded", "data-replaced", "wrong-peer-url"]);
  const run = await attempt(world, { replaceData: ["a"] });
  expectDone(run);
  expect(orderOf(run, "update-member")).toEqual(["update-member a"]);
  expect(await verdictOf(world)).toEqual(["healthy"]);
});

it("`recover` updates that URL too", async () => {
  const world = await restoredByDefault();
  // Without a marker, nothing speaks against the data.
  const { files, member } = world.machine("a");
  files.remove(markerPath(member.paths.state));
  expect((await recover(world)).flatMap((run) => orderOf(run, "update-member"))).toEqual(["update-member a"]);
  expect(await verdictOf(world)).toEqual(["healthy"]);
});

it("nodes that boot again after a recovery make the cluster degraded, and one command repairs both", async () => {
  const world = await adoptedNodes();
  for (const name of ["b", "c"]) world.machine(name).powerOff();
  await world.wait();
  await recover(world, { gone: ["b", "c"] });
  for (const name of ["b", "c"]) world.machine(name).powerOn();
  await world.wait();
  expect((await verdictOf(world)).slice(0, 2)).toEqual(["degraded", "old-members"]);
  for (const run of await recover(world)) expect(run.report?.failure ?? run.error).toBeUndefined();
  await expectWhole(world);
});
