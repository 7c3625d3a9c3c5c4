/** Which source says who the members are. */
import { describe, expect, test } from "vitest";
import { clusterIdOf, memberIdOf } from "../../src/adapters/etcd/identity.ts";
import type { MemberList } from "../../src/cluster-file/member-list.ts";
import { hasBootstrapped } from "../../src/engine/members/bootstrapped.ts";
import { chooseMemberList } from "../../src/engine/members/choose-list.ts";

const entry = (name: string, url = `http://${name}:2380`) => ({
  id: memberIdOf([url], "token"),
  name,
  peerUrls: [url],
});
const [a, b, c] = [entry("a"), entry("b"), entry("c")];
const bootstrap = (...members: (typeof a)[]) => ({ members, clusterId: clusterIdOf(members.map(({ id }) => id)) });
const complete = bootstrap(a, b, c);
const grown = { ...bootstrap(a), members: [a, { ...b, id: "b2" }, { ...c, id: "c3" }] };

function answer(cluster: typeof complete, revision: number, self = 0, leader: number | "none" = 0): MemberList {
  const leaderId = leader === "none" ? undefined : cluster.members[leader]!.id;
  return {
    source: "answer",
    ...cluster,
    revision,
    index: revision + 10,
    term: 2,
    memberId: cluster.members[self]!.id,
    leaderId,
  };
}

const data = (cluster: typeof complete, index = 500): MemberList => ({
  source: "data",
  ...cluster,
  index,
  hasKeys: true,
});
const backup = (cluster: typeof complete): MemberList => ({ source: "backup", ...cluster, revision: 300 });

test("each source wins over all worse ones, in either order", () => {
  const ranked: MemberList[] = [
    answer(grown, 400),
    data(grown, 500),
    answer(grown, 400, 1, "none"),
    backup(grown),
    ...(["record", "log", "settings"] as const).map((source) => ({ source, members: [a, b, c] })),
  ];
  for (const [index, best] of ranked.entries()) {
    expect(chooseMemberList(ranked.slice(index))).toBe(best);
    expect(chooseMemberList(ranked.slice(index).toReversed())).toBe(best);
  }
});

test("a list with two members at one URL is no source", () => {
  const wrong: MemberList = {
    source: "record",
    members: ["a", "b"].map((name) => entry(name, "http://localhost:2380")),
  };
  const written: MemberList = { source: "settings", members: [a] };
  expect(chooseMemberList([wrong, written])).toBe(written);
});

test("a disk from before a restore loses to those of the restored cluster, although it has more entries", () => {
  expect(chooseMemberList([data(grown, 9_000), data(complete, 20), data(complete, 21)])?.index).toBe(21);
});

describe("a cluster has bootstrapped", () => {
  test.each([
    ["with the real ID, beside the real quorum", answer(bootstrap(a), 1), answer(grown, 400, 1, 1)],
    ["and has taken writes, beside a survivor", answer(bootstrap(a), 9), answer(grown, 400, 1, "none")],
    ["and has taken writes, beside a disk", answer(bootstrap(a), 9), data(grown)],
    ["at etcd's default URL", answer(bootstrap(entry("a", "http://localhost:2380")), 900), backup(complete)],
    ["with all the real IDs, behind its backup", answer(complete, 9), backup(complete)],
  ])("%s", (_, anew, real) => {
    expect(hasBootstrapped(anew, [anew, real])).toBe(true);
    expect(chooseMemberList([anew, real])).toBe(real);
  });
});

describe("no cluster has bootstrapped", () => {
  test.each([
    ["where a follower lags", answer(complete, 1, 1), answer(complete, 400)],
    ["where an election began between two answers", answer(complete, 399), answer(complete, 400, 1, "none")],
    ["on a restored disk", { ...data(bootstrap(a), 8), isRestored: true }, data(grown)],
    ["where a member is cut off", answer(complete, 200, 1, "none"), answer(complete, 400)],
    ["where a leader is yet to learn of its successor", answer(complete, 399), answer(complete, 400, 1, 1)],
    ["that was restored from an older snapshot", { ...answer(complete, 200), index: 8 }, backup(grown)],
    ["that was recovered from a stale member", { ...answer(bootstrap(a), 200), term: 100_000_004 }, backup(grown)],
    ["that was never written to", answer(complete, 1), { source: "record", members: [a, b, c] } as const],
    [
      "whose members have another cluster's names",
      answer(bootstrap(entry("a", "http://x:2380"), entry("b", "http://y:2380")), 9),
      answer(complete, 400),
    ],
    ["beside other members' cluster", answer(bootstrap(entry("x")), 1), answer(complete, 400)],
  ])("%s", (_, list, other) => {
    expect(hasBootstrapped(list, [list, other])).toBe(false);
  });
});

test("an empty cluster that scripts have grown gives way to the one member with the keys", () => {
  const founder = entry("a", "http://new-a:2380");
  const empty = { ...bootstrap(founder), members: [founder, entry("b", "http://new-b:2380")] };
  const survivor = answer(grown, 15, 2, "none");
  expect(chooseMemberList([answer(empty, 1), answer(empty, 1, 1), survivor])).toBe(survivor);
});

test("a cluster without keys that has lost a member is not taken for a new one", () => {
  const shrunk = answer({ ...complete, members: [a, b] }, 1);
  expect(hasBootstrapped(shrunk, [shrunk, { source: "record", members: [a, b, c] }])).toBe(false);
});

describe("a cluster that scripts have grown, and that has taken writes", () => {
  const founder = entry("a", "http://new-a:2380");
  const anew = { ...bootstrap(founder), members: [founder, entry("b", "http://new-b:2380")] };
  const answers = [answer(anew, 6), answer(anew, 6, 1)];

  test.each([
    ["that answers", answer(grown, 400, 2, "none")],
    ["that is stopped", { ...data(grown), of: "c" }],
  ])("gives way to a survivor %s", (_, survivor) => {
    expect(chooseMemberList([...answers, survivor])).toBe(survivor);
  });

  test.each([
    ["a backup of an earlier cluster", backup(grown)],
    ["another cluster that serves", answer(grown, 400, 2, 2)],
    ["a member of another cluster that has one of its names", answer(grown, 400, 1, "none")],
    ["a member that has written more alone", { ...data(bootstrap(b)), revision: 900 }],
    ["a disk with less data", { ...data(grown, 5), of: "c", revision: 3 }],
  ])("does not give way to %s", (_, other) => {
    expect(hasBootstrapped(answers[0]!, [...answers, other])).toBe(false);
  });
});
