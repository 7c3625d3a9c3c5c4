/** Which members count as voters, which of them are live, and how many more may fail. */
import { describe, expect, it } from "vitest";
import type { Facts, MemberFacts } from "../../src/engine/observe/facts.ts";
import {
  answeringQuorum,
  canRemove,
  canServe,
  canSpare,
  isHealthy,
  isLive,
  isVoter,
  observedQuorum,
  quorum,
  quorumOf,
  reliableQuorum,
  runningQuorum,
  formatQuorum,
} from "../../src/engine/observe/quorum.ts";

type Part = Partial<MemberFacts>;
const member = (part: Part): MemberFacts => part as MemberFacts;
const factsOf = (members: Readonly<Record<string, Part>>): Facts => ({ members }) as unknown as Facts;

const voter: Part = {
  learner: false,
  listed: "started",
  membership: "desired",
  process: "up",
  peer: "yes",
  serving: "yes",
  caughtUp: "yes",
  connected: "yes",
};

describe("a quorum", () => {
  it.each([
    [1, 1],
    [2, 2],
    [3, 2],
    [4, 3],
    [5, 3],
    [7, 4],
  ])("of %i voters is %i", (voters, needed) => {
    expect(quorumOf(voters)).toBe(needed);
  });
});

const formerUnlisted = { listed: "unknown", membership: "former" } as const;

describe("isVoter", () => {
  it.each([
    ["is true for a member in the member list", {}, true],
    ["is true for a former member in the member list", { membership: "former" }, true],
    ["is false for a learner", { learner: true }, false],
    ["is false for a member that is not in the member list", { listed: "absent" }, false],
    ["is true for a member in the file while the member list is unknown", { listed: "unknown" }, true],
    [
      "is true for a former member with data while the member list is unknown",
      { ...formerUnlisted, data: "ours" },
      true,
    ],
    [
      "is true for a former member on an unreachable host while the member list is unknown",
      { ...formerUnlisted, data: "unknown" },
      true,
    ],
    [
      "is false for a former member without data while the member list is unknown",
      { ...formerUnlisted, data: "absent" },
      false,
    ],
  ] as const)("%s", (_, part, expected) => {
    expect(isVoter(member({ ...voter, ...(part as Part) }))).toBe(expected);
  });
});

describe("isLive", () => {
  it.each([
    ["up", "no", true],
    ["stopped", "yes", true],
    ["up", "yes", true],
    ["stopped", "no", false],
  ] as const)("for process %s and serving %s is %s", (process, serving, expected) => {
    expect(isLive(member({ ...voter, process, serving }))).toBe(expected);
  });
});

describe("answeringQuorum", () => {
  it.each([
    [{ process: "up", peer: "yes", serving: "yes" }, 1],
    [{ process: "up", peer: "yes", serving: "no" }, 1],
    [{ process: "up", peer: "no", serving: "yes" }, 1],
    [{ process: "up", peer: "no", serving: "no" }, 0],
    [{ process: "stopped", peer: "yes", serving: "no" }, 0],
    [{ process: "stopped", peer: "no", serving: "yes" }, 1],
  ] as const)("for one voter with %o counts %i", (part, live) => {
    expect(answeringQuorum(factsOf({ a: { ...voter, ...(part as Part) } })).live).toBe(live);
  });
});

describe("isHealthy", () => {
  it.each([
    [{}, true],
    [{ serving: "unknown" }, false],
    [{ caughtUp: "no" }, false],
    [{ connected: "unknown" }, false],
  ] as const)("with %o is %s", (part, expected) => {
    expect(isHealthy(member({ ...voter, ...part }))).toBe(expected);
  });
});

describe("counting voters", () => {
  const apart: Part = { ...voter, connected: "no" };
  const starting: Part = { ...voter, peer: "no", serving: "no", connected: "unknown" };
  const stopped: Part = { ...starting, process: "stopped" };
  const learner: Part = { ...voter, learner: true };

  it("excludes learners", () => {
    expect(quorum(factsOf({ a: voter, b: voter, c: voter, d: learner }))).toEqual({
      voters: 3,
      needed: 2,
      live: 3,
      spare: 1,
      connected: true,
    });
  });

  it("excludes a serving voter that is not known to be connected", () => {
    expect(quorum(factsOf({ a: voter, b: voter, c: apart }))).toMatchObject({ live: 2, spare: 0, connected: true });
    expect(quorum(factsOf({ a: voter, b: voter, c: { ...voter, connected: "unknown" } })).live).toBe(2);
  });

  it("includes a starting voter while its process runs", () => {
    expect(quorum(factsOf({ a: voter, b: voter, c: starting }))).toMatchObject({ live: 3, connected: false });
    expect(quorum(factsOf({ a: voter, b: voter, c: stopped }))).toMatchObject({ live: 2, connected: true });
  });

  it("includes only serving voters in the observed quorum as soon as one serves", () => {
    expect(observedQuorum(factsOf({ a: voter, b: voter, c: starting }))).toMatchObject({ live: 2, spare: 0 });
    expect(observedQuorum(factsOf({ a: voter, b: voter, c: apart }))).toMatchObject({ live: 2, spare: 0 });
    expect(observedQuorum(factsOf({ a: starting, b: starting, c: stopped }))).toMatchObject({ live: 2, spare: 0 });
  });

  it("includes all running voters to create a cluster, and only those that answer to change members", () => {
    const facts = factsOf({ a: voter, b: apart, c: starting });
    expect(runningQuorum(facts).live).toBe(3);
    expect(answeringQuorum(facts)).toMatchObject({ live: 2, connected: false });
  });

  it("does not report a connection without live voters", () => {
    expect(quorum(factsOf({ a: stopped }))).toEqual({ voters: 1, needed: 1, live: 0, spare: -1, connected: false });
  });

  it.each([
    ["one of three that are connected", { a: voter, b: voter, c: voter }, true],
    ["one of three while another is not connected", { a: voter, b: apart, c: voter }, false],
    ["the one that is not connected itself", { a: apart, b: voter, c: voter }, true],
    ["a learner, with two voters", { a: learner, b: voter, c: voter }, true],
    ["an unknown member, without a quorum", { b: voter, c: apart }, false],
  ] as const)("can spare %s: %s", (_, members, expected) => {
    expect(canSpare(factsOf(members), "a")).toBe(expected);
  });
});

describe("formatQuorum", () => {
  it("includes the number of voters to spare, even if it is 0", () => {
    const three = { voters: 3, needed: 2, live: 3, spare: 1 };
    expect(formatQuorum({ ...three, connected: true })).toBe(
      "3 of 3 voters serve and are connected, 2 needed, 1 to spare",
    );
    expect(formatQuorum({ ...three, live: 2, spare: 0 })).toBe("2 of 3 voters run, 2 needed, 0 to spare");
  });

  it("omits the number of voters to spare when the quorum is lost", () => {
    expect(formatQuorum({ voters: 3, needed: 2, live: 1, spare: -1, connected: false })).toBe(
      "1 of 3 voters run, 2 needed",
    );
  });

  const crashing: Part = { ...voter, serving: "no", peer: "unknown", connected: "no" };

  it("spares no voter while their processes only run", () => {
    expect(formatQuorum(observedQuorum(factsOf({ a: crashing, b: crashing, c: crashing })))).toBe(
      "3 of 3 voters run, 2 needed, none of them serves",
    );
    expect(formatQuorum(quorum(factsOf({ a: { ...voter, connected: "no" }, b: crashing, c: crashing })))).toBe(
      "2 of 3 voters run, 2 needed, none of them serves",
    );
  });

  it("does not say that members fail which were not asked", () => {
    const unasked: Part = { ...crashing, serving: "unknown", connected: "unknown" };
    expect(formatQuorum(observedQuorum(factsOf({ a: unasked, b: unasked, c: crashing })))).not.toContain("serves");
  });

  it("explains a refused change of members without a voter that hangs", () => {
    expect(formatQuorum(reliableQuorum(factsOf({ a: voter, b: voter, c: crashing })))).toBe(
      "2 of 3 voters serve and are connected, 2 needed, 0 to spare",
    );
  });
});

describe("a cluster can serve", () => {
  const up: Part = { ...voter, data: "ours", marker: "yes" };
  const down: Part = { ...up, process: "stopped", serving: "no" };
  const fresh: Part = { ...down, listed: "unknown", data: "absent", marker: "no" };
  it.each<[string, readonly Part[], boolean]>([
    ["with a majority of its voters", [up, up, down], true],
    ["not with fewer", [up, down, down], false],
    ["not with half of them", [up, down], false],
    ["without learners", [up, { ...down, learner: true }], true],
    ["without voters that never had data, while the member list is unknown", [up, fresh, fresh], true],
    ["not without voters in the member list", [up, { ...fresh, listed: "started" }, fresh], false],
    ["not without voters that have data", [up, { ...fresh, data: "ours" }, fresh], false],
    ["not without voters that had data", [up, { ...fresh, marker: "yes" }, fresh], false],
  ])("%s", (_, members, expected) => {
    const facts = factsOf(Object.fromEntries(members.map((part, index) => [`m${index}`, part])));
    expect(canServe({ ...facts, formed: "c1" })).toBe(expected);
  });
  it("only with all members before it was created", () => {
    expect(canServe({ ...factsOf({ m0: up, m1: fresh, m2: fresh }), formed: "no" })).toBe(false);
  });
});

describe("a voter can be removed", () => {
  const cut: Part = { ...voter, connected: "no" };
  const hung: Part = { ...voter, serving: "no", peer: "no" };
  it.each([
    ["while the others are connected", [voter, voter, voter], true],
    ["not while one of the two others is not connected", [voter, voter, cut], false],
    ["not when it is the last", [voter], false],
    ["while a voter and a learner remain", [voter, voter, { ...voter, learner: true }], true],
    ["not when the other processes run but do not answer", [voter, hung, hung], false],
    ["when no member is connected but the others answer", [cut, cut, cut], true],
  ] as const)("%s", (_, members, expected) => {
    const facts = factsOf(Object.fromEntries(members.map((part: Part, index) => [`m${index}`, part])));
    expect(canRemove(facts, "m0")).toBe(expected);
  });
});
