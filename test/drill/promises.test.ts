/** What a freeze and a cut promise, judged on a history and on the members' statuses. The member a has the fault. */
import { describe, expect, it } from "vitest";
import { witnessName, type History } from "../../src/jobs/drill/history.ts";
import { judge } from "../../src/jobs/drill/oracle/judge.ts";
import { promisesOfFault, promisesOfHealing, type FaultSeen } from "../../src/jobs/drill/promises.ts";
import { reportOf } from "../../src/jobs/drill/report.ts";
import { electionsIn, raisedTermAlone, wasCutOff, wasFrozen, type Sighting } from "../../src/jobs/drill/sightings.ts";
import { timelineOf } from "../../src/jobs/drill/conclude.ts";
import { soundHistory } from "../workload/sample-history.ts";

const span = { from: 400, to: 1_000, isWhole: true };
const saw = (member: string, at: number, term: number, leader?: string, index = 1): Sighting => ({
  member,
  from: at - 1,
  to: at,
  status: { term: BigInt(term), index: BigInt(index), leader },
});
const silent = (member: string, at: number): Sighting => ({ member, from: at - 1, to: at, status: undefined });
const takenOver = [saw("b", 100, 2, "a"), saw("a", 500, 2), saw("b", 600, 3, "b")];

/** Every write is first sent to a, and then acknowledged by b. */
function throughOthers(): History {
  const history = soundHistory();
  const retried = history.writes.map((write) => ({
    ...write,
    via: "b",
    retries: [{ via: "a", at: write.invoked + 1, why: "deadline" }],
  }));
  return { ...history, writes: retried };
}

function kept(given: Partial<FaultSeen>) {
  const { history = throughOthers() } = given;
  const usual = { fault: "isolate-leader", member: "a", url: "a", span, sightings: takenOver } as const;
  const promises = promisesOfFault({ ...usual, history, clients: judge(history), ...given });
  return Object.fromEntries(promises.map(({ id, isKept }) => [id, isKept]));
}

describe("a cut", () => {
  it("keeps its promises when the others take over", () => {
    expect(kept({})).toEqual({ "new-leader": true, "writes-go-on": true, "no-write-alone": true });
  });

  it("is broken by a write that the isolated member acknowledges", () => {
    expect(kept({ history: soundHistory() })["no-write-alone"]).toBe(false);
  });

  it("does not count a write that was under way when the cut began", () => {
    const history = throughOthers();
    const early = { ...history.writes[0]!, via: "a", retries: undefined, invoked: 399, returned: 450 };
    expect(kept({ history: { ...history, writes: [early, ...history.writes] } })["no-write-alone"]).toBe(true);
  });

  it("shows nothing about a member that no client has reached", () => {
    expect(kept({ sightings: [silent("a", 500)] })["no-write-alone"]).toBeUndefined();
  });

  it("is broken when no other member leads, unless it was cut short", () => {
    const sightings = takenOver.slice(0, 2);
    expect(kept({ sightings })["new-leader"]).toBe(false);
    expect(kept({ sightings, span: { ...span, isWhole: false } })["new-leader"]).toBeUndefined();
  });

  it("in one direction asks only that writes go on", () => {
    const history = soundHistory();
    const stalled = { ...history, writes: history.writes.filter(({ returned }) => returned < 600) };
    expect(kept({ oneWay: true, history })).toEqual({ "writes-go-on": true });
    expect(kept({ oneWay: true, history: stalled })).toEqual({ "writes-go-on": false });
  });
});

describe("a freeze", () => {
  function withWitness(isStale: boolean): History {
    const history = throughOthers();
    const before = history.reads.findLast(({ returned }) => returned < (isStale ? span.from : 900))!;
    const waited = { ...before, client: witnessName, via: "a", invoked: before.invoked, returned: 1_001 };
    return { ...history, reads: [...history.reads, isStale ? { ...waited, invoked: 900 } : waited] };
  }

  it.each([
    ["is broken by an old value from the member that wakes", withWitness(true), false],
    ["is kept by a current value", withWitness(false), true],
    ["shows nothing when no read has waited for the member", throughOthers(), undefined],
  ])("%s", (_, history, expected) => {
    expect(kept({ fault: "freeze-leader", history })["no-stale-read"]).toBe(expected);
  });
});

describe("the statuses", () => {
  const long = { from: 0, to: 5_000 };

  it("show each new term with a leader once", () => {
    const sightings = [...takenOver, saw("c", 610, 3, "b"), saw("a", 620, 2, "a"), saw("a", 700, 9)];
    expect(electionsIn(sightings)).toEqual([{ at: 600, leader: "b", term: 3n }]);
  });

  it("show no freeze of a member that has answered once", () => {
    expect(wasFrozen([silent("a", 500), silent("a", 900)], "a", span)).toBe(true);
    expect(wasFrozen([silent("a", 500), saw("a", 900, 2, "a")], "a", span)).toBe(false);
    expect(wasFrozen([], "a", span)).toBe(false);
  });

  it("show no cut of a member that keeps up", () => {
    const ahead = saw("b", 1_000, 2, "b", 50);
    expect(wasCutOff([ahead, saw("a", 3_000, 2, "b", 10)], "a", long)).toBe(true);
    expect(wasCutOff([ahead, saw("a", 3_000, 2, "b", 90)], "a", long)).toBe(false);
  });

  it("show a member without pre-vote by its terms", () => {
    expect(raisedTermAlone([saw("a", 100, 2, "b"), saw("a", 3_000, 4)], "a", long)).toBe(true);
    expect(raisedTermAlone([saw("a", 100, 2, "b"), saw("a", 3_000, 2)], "a", long)).toBe(false);
  });
});

describe("the verdict", () => {
  const subject = { run: "r", cluster: "c", at: "", fault: "lose-data", member: "a", version: "3.5.30" } as const;
  const good = { clients: judge(soundHistory()), inflicted: true, troubles: [], doubts: [] };
  const promised = (id: string) => [{ id, promised: "", seen: "", isKept: false }];
  const healed = (outcome: "repaired" | "failed" | "open", hashes?: "equal" | "differ" | "open") =>
    promisesOfHealing(subject, { outcome, hashes, text: "", isRemoved: true });

  it.each([
    ["a repair with equal hashes", { promises: healed("repaired", "equal") }, "held"],
    ["a repair with other hashes", { promises: healed("repaired", "differ") }, "violated"],
    ["a repair whose hashes were not compared", { promises: healed("repaired", "open") }, "inconclusive"],
    ["a failed repair", { promises: healed("failed") }, "violated"],
    ["a repair that was cut short", { promises: healed("open") }, "inconclusive"],
    ["a second failure", { secondTrouble: "b stopped", troubles: ["b is down"] }, "inconclusive"],
    ["no leader beside a second failure", { secondTrouble: "b", promises: promised("new-leader") }, "inconclusive"],
    ["a lone write beside a second failure", { secondTrouble: "b", promises: promised("no-write-alone") }, "violated"],
  ])("after %s", (_, evidence, verdict) => {
    expect(reportOf(subject, { ...good, ...evidence }).verdict).toBe(verdict);
  });
});

it("a timeline has the writes and the slowest request of each step, and stays small", () => {
  const history = soundHistory();
  expect(timelineOf(history, [])).toMatchObject({ stepMs: 500, writes: [23, 25], slowestWriteMs: [5, 5] });
  expect(timelineOf({ ...history, endedAt: 3_600_000 }, []).writes).toHaveLength(120);
});
