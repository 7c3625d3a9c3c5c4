import { expect, test } from "vitest";
import { statusIn } from "../../src/adapters/etcd/member-state.ts";
import { StatusResponse } from "../../src/adapters/etcd/proto/rpc.ts";
import type { StartScript } from "../../src/cluster-file/start-script.ts";
import { ListWatch } from "../../src/engine/apply/list-watch.ts";
import type { ServingEndpoint } from "../../src/engine/observe/observation.ts";

const peerUrl = "http://b:2380";
const a = { id: "1", name: "a", peerUrls: ["http://a:2380"], clientUrls: [], isLearner: false };
const b = (id: string, isLearner: boolean) => ({ id, name: "", peerUrls: [peerUrl], clientUrls: [], isLearner });
const script: StartScript = {
  notes: [],
  changes: [],
  differsFromRestart: false,
  joinsByItself: false,
  updatesMember: "yes",
  promotesMember: false,
  needsDatabase: false,
  unread: [],
};

function answer(members: (typeof a)[], { memberId = 1n, leader = 1n, version = "3.5.30" } = {}): ServingEndpoint {
  const status = statusIn(StatusResponse.create({ header: { memberId, clusterId: 9n }, leader, version }), 1);
  return { state: "serving", status, listing: { clusterId: "9", members }, alarms: [] };
}

function withLearner(ofB = script) {
  const watch = new ListWatch("9", { b: ofB });
  watch.see({ a: answer([a]) });
  watch.expect({ kind: "add-member", member: "b", peerUrl });
  watch.see({ a: answer([a, b("2", true)]) });
  return watch;
}

test("a voter in place of the run's learner stops the run, also once it has cost the quorum", () => {
  const watch = withLearner();
  watch.see({ a: answer([a, b("3", false)], { leader: 0n }) });
  expect(() => watch.demandUnchanged()).toThrow("has gained the voter 3 at http://b:2380");
});

test("a learner that an update has made look like a voter stops the run", () => {
  const watch = withLearner();
  watch.see({ a: answer([a, b("2", false)]) });
  expect(() => watch.demandUnchanged()).toThrow("has not promoted it");
});

test("neither the run's own promotion nor the list of a removed member stops it", () => {
  const watch = withLearner();
  watch.expect({ kind: "promote-member", member: "b", peerUrl });
  watch.see({ a: answer([a, b("2", false)]), old: answer([b("7", false)], { memberId: 7n, leader: 7n }) });
  expect(() => watch.demandUnchanged()).not.toThrow();
});

const rejoining: StartScript = {
  ...script,
  changes: ["member remove", "member add"],
  joinsByItself: true,
  updatesMember: "no",
};

test("a script that was foreseen to replace its own entry may do so once", () => {
  const watch = withLearner(rejoining);
  watch.see({ a: answer([a, b("3", false)]) });
  expect(() => watch.demandUnchanged()).not.toThrow();
  watch.see({ a: answer([a, b("4", false)]) });
  expect(() => watch.demandUnchanged()).toThrow("has gained the voter 4");
});

test("such a script may add no entry at another URL", () => {
  const watch = withLearner(rejoining);
  watch.see({ a: answer([a, { ...b("3", false), peerUrls: ["http://c:2380"] }]) });
  expect(() => watch.demandUnchanged()).toThrow("has gained the voter 3");
});

test("a replacement counts also when the run's own learner was never seen", () => {
  const watch = new ListWatch("9", { b: rejoining });
  watch.see({ a: answer([a]) });
  watch.expect({ kind: "add-member", member: "b", peerUrl });
  watch.see({ a: answer([a, b("3", false)]) });
  expect(() => watch.demandUnchanged()).not.toThrow();
  watch.see({ a: answer([a, b("4", false)]) });
  expect(() => watch.demandUnchanged()).toThrow("has gained the voter 4");
});
