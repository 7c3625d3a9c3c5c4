/**
 * These repairs run where quorate reaches the client API, but neither the metrics nor the peer ports.
 * @module-tag slow
 */
import { expect, it } from "vitest";
import { EtcdError, type Cluster, type Member } from "../../../src/adapters/etcd/cluster.ts";
import { planRecovery } from "../../../src/jobs/recover/plan-recovery.ts";
import { attempt } from "../../fake/attempt.ts";
import { adoptedNodes, type KubeadmWorld } from "../../fake/kubeadm/kubeadm-world.ts";
import { rebuild, recover } from "../../fake/kubeadm/repairs.ts";
import { restore } from "../../fake/restoring.ts";
import { codesOf, expectDone, expectWhole } from "./expectations.ts";
import { emptyDatabase } from "../../fake/kubeadm/etcd-files.ts";

function changeApi(world: KubeadmWorld, change: (cluster: Cluster) => Partial<Cluster>): void {
  const open = world.session.bind(world);
  world.session = (...given) => {
    const session = open(...given);
    return { ...session, cluster: { ...session.cluster, ...change(session.cluster) } };
  };
}

function changeMembers(world: KubeadmWorld, names: readonly string[], change: Partial<Member>): void {
  const urls = names.map((name) => world.machine(name).member.client.url);
  changeApi(world, (cluster) => ({ member: (url) => ({ ...cluster.member(url), ...(urls.includes(url) && change) }) }));
}

async function unseenNodes(): Promise<KubeadmWorld> {
  const world = await adoptedNodes();
  changeApi(world, () => ({ peerLinks: async () => undefined, peerServes: async () => false }));
  return world;
}

const timesOut = (): Promise<never> => Promise.reject(new EtcdError("deadline", "no answer"));

it("rebuilds a member that has lost its data, with a warning", async () => {
  const world = await unseenNodes();
  await world.loseData("c");
  const run = await rebuild(world, "c");
  expectDone(run);
  expect(run.plan?.problems).toMatchObject([{ code: "E_METRICS_UNREAD", severity: "warn" }]);
  await expectWhole(world);
});

it("recovers from the loss of a majority", async () => {
  const world = await unseenNodes();
  await world.loseData("b", "c");
  expectDone((await recover(world)).at(-1));
  await expectWhole(world);
});

it("restores a backup", async () => {
  const world = await unseenNodes();
  expectDone(await restore(world));
  await expectWhole(world);
});

it("starts stopped members, although the first cannot answer before the second runs", async () => {
  const world = await unseenNodes();
  expectDone(await attempt(world, { goal: "stopped" }));
  const [run] = await recover(world);
  expectDone(run);
  expect(run?.events.filter(({ type }) => type === "step-warning")).toMatchObject([{ member: "a" }]);
  await expectWhole(world);
});

it("neither restarts nor rebuilds a voter that serves", async () => {
  const world = await unseenNodes();
  const restart = await attempt(world, { goal: "restarted" });
  expect([restart.report, codesOf(restart)[0]]).toEqual([undefined, "E_NO_SPARE"]);
  const run = await rebuild(world, "c");
  expect([run.report, codesOf(run)]).toEqual([undefined, ["E_METRICS_UNREAD"]]);
});

it("does not rely on members that answer no linearizable read either", async () => {
  const world = await unseenNodes();
  await world.loseData("c");
  changeMembers(world, ["a", "b"], { proveQuorum: timesOut });
  const run = await rebuild(world, "c");
  expect([run.report, codesOf(run)]).toEqual([undefined, ["E_NO_SPARE", "E_NOT_SERVING", "E_NOT_SERVING"]]);
  expect(run.plan?.problems.slice(1).map(({ member }) => member)).toEqual(["a", "b"]);
});

it("does not take members whose certificates it refuses for a lost quorum", async () => {
  const world = await adoptedNodes();
  await world.loseData("c");
  changeMembers(world, ["a", "b"], { status: () => Promise.reject(new EtcdError("tls", "another name")) });
  expect(codesOf(await rebuild(world, "c"))).toEqual(["E_MAY_SERVE"]);
});

it("names the refused certificate, and no port, when a recovery cannot ask a member that runs", async () => {
  const world = await adoptedNodes();
  await world.loseData("b", "c");
  changeMembers(world, ["a"], {
    status: () => Promise.reject(new EtcdError("tls", "unable to get issuer certificate")),
  });
  const session = world.session();
  const cluster = { ...session.cluster, peerServes: async () => false };
  const { objections = [] } = (await planRecovery(world.spec, { ...session, cluster })).diagnosis;
  expect(objections).toMatchObject([
    { code: "E_MAY_SERVE", message: expect.stringContaining("TLS with it fails (unable to get issuer certificate)") },
  ]);
  expect(objections[0]?.next).not.toContain("port");
});

it.each<[string, Partial<Member>]>([
  ["a linearizable read", { proveQuorum: timesOut }],
  ["the data that the majority has", { hashKv: async () => ({ ...emptyDatabase.hash, hash: 7 }) }],
])("does not call a rebuild done without %s", async (expected, change) => {
  const world = await adoptedNodes();
  await world.loseData("c");
  changeMembers(world, ["c"], change);
  const { report } = await rebuild(world, "c");
  expect(report).toMatchObject({ outcome: "degraded", deviations: [{ member: "c", expected }] });
});
