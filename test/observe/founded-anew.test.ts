/** Tells a member that has founded a cluster after the loss of its data from a cluster that has one member by right. */
import { describe, expect, it } from "vitest";
import { clusterIdOf, memberIdOf } from "../../src/adapters/etcd/identity.ts";
import type { NodeFact } from "../../src/adapters/host/node.ts";
import { isFounder, withoutFounders } from "../../src/engine/observe/founded-anew.ts";
import type { Observation } from "../../src/engine/observe/observation.ts";
import { recoveryPath, type RecoveryRecord } from "../../src/engine/observe/recovery-record.ts";
import { kubeadmSpec } from "../fake/kubeadm/kubeadm-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";
import { etcdManifest } from "../fake/kubeadm/manifests.ts";

const spec = kubeadmSpec();
const a = spec.members[0]!;
const firstId = memberIdOf([a.peer.url], "etcd-cluster");

interface Node extends Partial<Pick<NodeFact, "dataSince" | "markedAt" | "isRestored">> {
  readonly id: string;
  readonly texts?: Readonly<Record<string, string>>;
}

/** Whether a, which serves and lists so many members, is taken for a founder. Other nodes cannot be reached. */
function isAlarmed(nodes: { readonly a: Node; readonly b?: Node }, listed = 1, cluster = spec, more = {}): boolean {
  const hosts = Object.entries(nodes).map(([name, { id, texts = {}, ...node }]) => {
    const data = { kind: "member", memberId: id, clusterId: clusterIdOf([nodes.a.id]) };
    return [name, { reach: "reachable", data, node, texts, addresses: ["10.9.9.9"] }];
  });
  const listing = { members: Array.from({ length: listed }, (_, index) => ({ id: String(index) })) };
  const etcd = { a: { state: "serving", status: { revision: 9n, raftIndex: 20n }, listing, ...more } };
  const observation = { hosts: Object.fromEntries(hosts), etcd } as unknown as Observation;
  return isFounder(withoutFounders(cluster, observation).etcd["a"]);
}

const young = { id: firstId, dataSince: 9_000 };
const joined = { id: "b1", dataSince: 2_000 };

function recovered(phase: RecoveryRecord["phase"]): Node["texts"] {
  const survivor = { clusterId: clusterIdOf([firstId]), serial: 1, phase, survivor: "a", copy: "aside-1" };
  const record = { ...survivor, removes: ["b1"], removedBefore: [], revision: "7", hash: "", bumpTo: "0" };
  return { [recoveryPath(a)]: JSON.stringify(record) };
}

describe("a member that lists only itself has founded a cluster", () => {
  it("when its data is younger than its marker", () => {
    expect(isAlarmed({ a: { ...young, markedAt: 5_000 } })).toBe(true);
  });

  it("when another member has older data, also if it was adopted in that state", () => {
    expect(isAlarmed({ a: { ...young, markedAt: 10_000 }, b: joined })).toBe(true);
  });

  it("when another member has data, and the file system keeps no time of birth", () => {
    expect(isAlarmed({ a: { id: firstId }, b: { id: "b1" } })).toBe(true);
  });

  it("at the address of its host, which etcd advertises when the settings name none", () => {
    const id = memberIdOf(["http://10.9.9.9:2380"], "etcd-cluster");
    expect(isAlarmed({ a: { ...young, id }, b: joined })).toBe(true);
  });

  it("with the token of its manifest", () => {
    const texts = { [a.paths.unit]: etcdManifest(["--initial-cluster-token=ours"]) };
    expect(isAlarmed({ a: { ...young, id: memberIdOf([a.peer.url], "ours"), texts }, b: joined })).toBe(true);
  });

  it("when it has lost its data again after a recovery", () => {
    expect(isAlarmed({ a: { ...young, markedAt: 5_000, texts: recovered("done") }, b: joined })).toBe(true);
  });
});

describe("there is no alarm for", () => {
  it("the first node, when the others have left", () => {
    expect(isAlarmed({ a: { id: firstId, dataSince: 1_000, markedAt: 5_000 }, b: joined })).toBe(false);
  });

  it("a node that had joined, when the others have left", () => {
    expect(isAlarmed({ a: { ...young, id: "a1", markedAt: 5_000 }, b: joined })).toBe(false);
  });

  it.each(["alone", "checked"] as const)("the survivor of a recovery in the phase %s", (phase) => {
    expect(isAlarmed({ a: { ...young, markedAt: 5_000, texts: recovered(phase) }, b: joined })).toBe(false);
  });

  it("the survivor after a recovery, beside the older data of a member that was removed", () => {
    expect(isAlarmed({ a: { ...young, markedAt: 9_000, texts: recovered("done") }, b: joined })).toBe(false);
  });

  it("data that was restored", () => {
    expect(isAlarmed({ a: { ...young, markedAt: 5_000, isRestored: true }, b: joined })).toBe(false);
  });

  it("restored data whose first Raft snapshot is purged, by its revision or by the age of kube-system", () => {
    const nodes = { a: { id: firstId, dataSince: 900_000, markedAt: 5_000 }, b: joined };
    const createdAt = (at: number): object => ({ evidence: { kubeSystem: { uid: "u", createdAt: at } } });
    const shown = [{ status: { revision: 900n, raftIndex: 20n } }, createdAt(1_000), createdAt(901_000)];
    expect(shown.map((more) => isAlarmed(nodes, 1, spec, more))).toEqual([false, false, true]);
  });

  it("a member that lists others", () => {
    expect(isAlarmed({ a: { ...young, markedAt: 5_000 }, b: joined }, 3)).toBe(false);
  });

  it("a cluster of one node, and one that is not kubeadm's", () => {
    const nodes = { a: { ...young, markedAt: 5_000 } };
    expect([kubeadmSpec(1), sampleSpec()].map((cluster) => isAlarmed(nodes, 1, cluster))).toEqual([false, false]);
  });
});
