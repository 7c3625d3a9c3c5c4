/** The decision alone, for the cases that a fake world does not reach cheaply. */
import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { resolveHeal } from "../../src/cluster-file/heal.ts";
import type { Finding } from "../../src/engine/diagnosis/finding.ts";
import type { Repair } from "../../src/engine/diagnosis/repair.ts";
import { leaveReasons, waitReasons } from "../../src/jobs/heal/decision.ts";
import type { Case } from "../../src/jobs/heal/case.ts";
import { decide } from "../../src/jobs/heal/policy.ts";
import type { MemberSight, Sight } from "../../src/jobs/heal/sight.ts";
import { noHealingMemory, type StoredAction } from "../../src/jobs/heal/stored.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

const minute = 60_000;
const now = 1_800_000_000_000;
const [d, e] = sampleSpec({ members: 5 }).members.slice(3);

const serving = (name: string): MemberSight => ({
  name,
  id: `id-${name}`,
  url: name,
  desired: true,
  seat: "voter",
  state: "serves",
  isLinked: true,
  drops: 0,
  host: "up",
});

function sight(members: Record<string, Partial<MemberSight>>, more: Partial<Sight> = {}): Sight {
  const names = [...new Set(["a", "b", "c", ...Object.keys(members)])];
  const all = names.map((name) => ({ ...serving(name), ...members[name] }));
  return { leader: "a", isKnown: true, alarms: [], isNearQuota: false, isHeld: false, members: all, ...more };
}

const emptied: Partial<MemberSight> = { state: "silent", isLinked: false, drops: 2 };
const dead: Partial<MemberSight> = { ...emptied, host: "down" };
const finding = { id: "damaged-database", what: "the database of b is damaged", next: "mend it" } as Finding;
const repair: Repair = { kind: "rebuild", member: "b", job: "rebuild", finding, mayLoseData: false, unless: [] };

/** @param spans each with its minutes, oldest first @returns such as "wait grace" */
function decided(spans: readonly (readonly [Sight, number])[], more: Partial<Case> = {}): string | undefined {
  let elapsed = 0;
  const history = spans.map(([one, minutes]) => ({ sight: one, from: elapsed, to: (elapsed += minutes * minute) }));
  const decision = decide({
    policy: resolveHeal("on", [d!, e!]),
    memory: noHealingMemory(),
    history,
    elapsed,
    now,
    troubleSince: now - elapsed,
    examined: { repair, ageMs: 0 },
    zones: { a: undefined, b: undefined, c: undefined },
    returned: [],
    provenBackupAt: now - minute,
    duty: "active",
    paused: undefined,
    running: undefined,
    fileProblem: undefined,
    setback: undefined,
    ...more,
  });
  if (decision?.kind !== "act") return decision && `${decision.kind} ${decision.reason.id}`;
  const { action, inMs } = decision;
  return `${action.kind} ${"spare" in action ? action.spare : action.member}${inMs > 0 ? " soon" : ""}`;
}

const lost = [[sight({ b: emptied }), 11]] as const;
const withActions = (...actions: StoredAction[]) => ({ memory: { ...noHealingMemory(), actions } });

describe("a member whose data is damaged", () => {
  test.each<[string, Partial<Case>, string | undefined]>([
    ["is rebuilt", {}, "rebuild b"],
    ["when healing is off", { policy: resolveHeal("off") }, undefined],
    ["on standby", { duty: "standby" }, "wait standby"],
    ["without a lease", { duty: "undecided" }, "wait no-lease"],
    ["with a broken file", { fileProblem: "line 3" }, "wait file-invalid"],
    ["during a run", { running: "quorate up" }, "wait locked"],
    ["with an old backup", { provenBackupAt: now - 61 * minute }, "wait backup"],
    ["with a backup from the future", { provenBackupAt: now + 61 * minute }, "wait backup"],
    [
      "with an examination from early in the grace period",
      { examined: { repair, ageMs: 3 * minute } },
      "wait examining",
    ],
    ["with own writes", { examined: { repair: { ...repair, mayLoseData: true }, ageMs: 0 } }, "leave may-lose-data"],
    ["with a doubt", { examined: { repair: { ...repair, unless: ["it is new"] }, ageMs: 0 } }, "leave cause"],
    ["when doctor would restore", { examined: { repair: { ...repair, kind: "restore" }, ageMs: 0 } }, "leave cause"],
    ["when doctor means another", { examined: { repair: { ...repair, member: "c" }, ageMs: 0 } }, "leave cause"],
  ])("%s", (_, more, expected) => {
    expect(decided(lost, more)).toBe(expected);
  });

  test.each<[string, Sight, string]>([
    ["the others are connected to it", sight({ b: { ...emptied, isLinked: true } }), "wait peers-connected"],
    ["their metrics are unknown", sight({ b: { ...emptied, isLinked: undefined } }), "leave peers-unknown"],
    ["it still answers", sight({ b: { ...emptied, state: "failing" } }), "leave cause"],
    ["a second of five is down", sight({ b: emptied, d: dead, e: {} }), "leave several"],
    ["a second cannot be asked", sight({ b: emptied, d: { state: "unknown" }, e: {} }), "leave several"],
    ["somebody has removed it", sight({ b: { ...emptied, seat: "unlisted" } }), "leave membership"],
    ["somebody has added a learner", sight({ b: emptied, x: { seat: "learner" } }), "leave membership"],
    ["CORRUPT is raised", sight({ b: emptied }, { alarms: ["CORRUPT"] }), "leave alarm"],
    ["there is no leader", sight({ b: emptied }, { leader: undefined }), "leave no-quorum"],
  ])("stays when %s", (_, one, expected) => {
    expect(decided([[one, 11]])).toBe(expected);
  });

  test.each<[string, Sight]>([
    ["another led", sight({ b: emptied }, { leader: "c" })],
    ["another was down", sight({ b: emptied, c: { state: "silent" } })],
    ["another has lost a connection since", sight({ b: emptied, c: { drops: 1 } })],
  ])("waits for five minutes after %s", (_, earlier) => {
    const after = (minutes: number) =>
      decided([
        [earlier, 11],
        [sight({ b: emptied }), minutes],
      ]);
    expect([after(4.9), after(5)]).toEqual(["wait unstable", "rebuild b"]);
  });
});

describe("a member that was stopped on request", () => {
  const sign = { kind: "stopped-on-request", by: "root@admin", at: "2027-01-04T10:00:00.000Z" } as const;

  test.each<[string, Sight, number, string]>([
    ["with damaged data", sight({ b: { ...emptied, sign } }), 600, "wait stopped"],
    ["while its host is off", sight({ b: { ...dead, sign } }), 600, "wait stopped"],
    ["when a second of five fails", sight({ b: { ...dead, sign }, d: dead, e: {} }), 11, "leave several"],
    [
      "when the quorum is lost",
      sight({ b: { ...emptied, sign }, c: dead }, { leader: undefined }),
      0,
      "leave no-quorum",
    ],
  ])("is left alone %s", (_, one, minutes, expected) => {
    expect(decided([[one, minutes]])).toBe(expected);
  });

  test("gets a whole grace period when its record has ended", () => {
    const after = (minutes: number) =>
      decided([
        [sight({ b: { ...dead, sign } }), 600],
        [sight({ b: dead }), minutes],
      ]);
    expect([after(9), after(10)]).toEqual(["wait grace", "replace d"]);
  });
});

describe("a member that is down on a sick disk", () => {
  const readOnly = sight({ b: { ...emptied, disk: "read-only" } });

  test("is replaced after the grace period if the disk is read-only, and never rebuilt", () => {
    expect([decided([[readOnly, 9]]), decided([[readOnly, 10]])]).toEqual(["wait grace", "replace d"]);
    expect(decided([[readOnly, 11]], { policy: resolveHeal("on") })).toBe("leave no-spare");
  });

  test("is left to a person if the disk is full", () => {
    expect(decided([[sight({ b: { ...emptied, disk: "full" } }), 11]])).toBe("leave cause");
  });
});

describe("a dead host", () => {
  test("is replaced at the end of the grace period, and planned for shortly before", () => {
    const after = (minutes: number) => decided([[sight({ b: dead }), minutes]]);
    expect([after(9.4), after(9.6), after(10)]).toEqual(["wait grace", "replace d soon", "replace d"]);
  });

  test.each<[string, Partial<MemberSight>]>([
    ["its host answered", { host: "up" }],
    ["its host refused the login", { host: "refusing" }],
    ["it reported its status", { state: "failing" }],
    ["a member was connected to it", { isLinked: true }],
    ["it connected between two observations", { drops: 0 }],
  ])("gets a new grace period after %s", (_, sign) => {
    expect(
      decided([
        [sight({ b: dead }), 20],
        [sight({ b: { ...dead, ...sign } }), 0],
        [sight({ b: dead }), 9],
      ]),
    ).toBe("wait grace");
  });

  test.each([
    ["1 2 3", "1 2", "replace e"],
    ["1 2 3", "4 2", "replace d"],
    ["1 2 3", "1 3", "leave no-spare"],
    ["1 1 1", "1 1", "replace d"],
    ["1 1 2", "1 3", "replace e"],
  ])("among the zones %s with spares in %s: %s", (ofMembers, ofSpares, expected) => {
    const zones = Object.fromEntries(ofMembers.split(" ").map((zone, index) => ["abc"[index], zone]));
    const spares = ofSpares.split(" ").map((zone, index) => ({ ...[d!, e!][index]!, zone }));
    expect(decided([[sight({ b: dead }), 11]], { zones, policy: resolveHeal("on", spares) })).toBe(expected);
  });
});

describe("a learner", () => {
  const lagging = sight({ b: { seat: "learner", id: "new" } });
  const failed: StoredAction = {
    kind: "rebuild",
    member: "b",
    memberId: "id-b",
    at: now,
    endedAt: now,
    ok: false,
    attempts: 1,
  };

  test("of healing that serves gets three runs, and is removed after the grace period", () => {
    expect(decided([[lagging, 6]], withActions(failed))).toBe("rebuild b");
    expect(decided([[lagging, 6]], withActions({ ...failed, attempts: 3 }))).toBe("wait grace");
    expect(decided([[lagging, 10]], withActions({ ...failed, attempts: 3 }))).toBe("remove-learner b");
  });

  test("is never touched when a person has added it, or has run something since", () => {
    const stuck = [[sight({ b: { ...emptied, seat: "learner", id: "new" } }), 60]] as const;
    expect([decided(stuck), decided(stuck, withActions({ ...failed, isOvertaken: true }))]).toEqual([
      "leave membership",
      "leave membership",
    ]);
  });
});

test("the reference explains every reason", () => {
  const page = readFileSync(new URL("../../docs/self-healing.md", import.meta.url), "utf8");
  expect([...waitReasons, ...leaveReasons].filter((id) => !page.includes(`| \`${id}\` |`))).toEqual([]);
});
