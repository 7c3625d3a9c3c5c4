import { expect, it } from "vitest";
import { unavailableIn, type Circumstances } from "../../src/serve/monitor/runs/unavailable.ts";
import type { ClusterState, Unavailable } from "../../src/serve/web/protocol.ts";
import { unobserved } from "./site.ts";
import { memberOf, silentMember, threeMembers } from "./three-members.ts";

const usual: Circumstances = {
  state: threeMembers,
  repair: { kind: "start", members: ["c"] },
  hasUnreadVolumes: false,
  isBusy: false,
};

const refusedPlan = { summary: "", refused: true, quorum: "", stages: [], problems: [] };
const underAlarm = ["a", "b", "c"].map((name) => memberOf(name, { healthy: false, readOnly: true }));

it.each<[string, Partial<ClusterState>, Unavailable]>([
  ["a healthy cluster", {}, {}],
  ["a cluster that was not observed", { ...unobserved, quorum: undefined, backups: undefined }, {}],
  [
    "no quorum",
    { health: "down", members: ["a", "b", "c"].map(silentMember) },
    { backup: "no-quorum", defragment: "no-quorum", drill: "no-quorum" },
  ],
  [
    "a voter that is down",
    { health: "degraded", members: [memberOf("a"), memberOf("b"), silentMember("c")] },
    { defragment: "voter-down", drill: "voter-down" },
  ],
  [
    "a single member",
    { members: [memberOf("a")], quorum: { voters: 1, needed: 1, live: 1, spare: 0 } },
    { defragment: "no-spare", drill: "no-spare" },
  ],
  ["NOSPACE", { members: underAlarm, alarms: [{ member: "a", kind: "NOSPACE" }] }, { drill: "alarm" }],
  [
    "CORRUPT",
    { members: underAlarm, alarms: [{ member: "a", kind: "CORRUPT" }] },
    { defragment: "corrupt", drill: "alarm" },
  ],
  [
    "full disks",
    { members: ["a", "b", "c"].map((name) => memberOf(name, { host: { reachable: true, diskFreeBytes: 0 } })) },
    { defragment: "no-room" },
  ],
  ["endpoints alone", { withoutHosts: { flags: "" } }, { apply: "no-hosts", drill: "no-hosts" }],
  ["no backup", { backups: undefined }, { rehearse: "no-backup" }],
  [
    "a refused plan",
    { drift: { drifted: true, steps: 0, overdue: false, plan: refusedPlan } },
    { apply: "plan-refused" },
  ],
])("rules out what cannot work with %s", (_, changes, expected) =>
  expect(unavailableIn({ ...usual, state: { ...threeMembers, ...changes } })).toEqual(expected),
);

it.each<[Partial<Circumstances>, string | undefined]>([
  [{ repair: undefined }, "not-examined"],
  [{ repair: { kind: "none", reason: "person" } }, "no-repair"],
  [{ repair: { kind: "none", reason: "not-certain" } }, "no-repair"],
  [{ repair: { kind: "none", reason: "not-certain" }, hasUnreadVolumes: true }, undefined],
  [{ repair: { kind: "none", reason: "owner" }, hasUnreadVolumes: true }, "no-repair"],
  [{ isBusy: true }, "busy"],
])("has a fix only where there can be a repair: %j", (changes, reason) =>
  expect(unavailableIn({ ...usual, ...changes }).fix).toBe(reason),
);

it.each<[Circumstances["repair"], string | undefined]>([
  [{ kind: "recover-space", keepsHistory: false }, "voter-down"],
  [{ kind: "recover-space", keepsHistory: true }, undefined],
  [{ kind: "shrink", defragments: true, needsDowntime: false }, "voter-down"],
  [{ kind: "shrink", keep: 100, defragments: false, needsDowntime: false }, undefined],
])("has no fix that pauses a member while another is down: %j", (repair, reason) => {
  const state = { ...threeMembers, members: [memberOf("a"), memberOf("b"), silentMember("c")] };
  expect(unavailableIn({ ...usual, state, repair }).fix).toBe(reason);
});

it("rules out every action while the cluster file is invalid", () => {
  const fileProblems = [{ code: "E_SPEC", severity: "refuse", message: "bad", next: "mend it" }] as const;
  const reasons = Object.values(unavailableIn({ ...usual, state: { ...threeMembers, fileProblems } }));
  expect(reasons).toEqual(Array.from({ length: 6 }, () => "invalid-file"));
});
