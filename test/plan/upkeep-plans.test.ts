/** Plans that maintain the database: compaction, defragmentation, alarms, restarts, and rebuilding a member. */
import { expect, it } from "vitest";
import { noUpkeep, type Upkeep } from "../../src/engine/plan/upkeep.ts";
import { converge } from "../../src/engine/plan/converge.ts";
import type { Goal } from "../../src/engine/plan/plan.ts";
import type { MemberSpec } from "../../src/cluster-file/spec.ts";
import { sampleSpec } from "../fake/sample-spec.ts";
import { pageOf } from "./outline.ts";
import { otherwise, type Otherwise } from "./world-of.ts";

type Case = readonly [string, Partial<Upkeep>, Otherwise?];

const fragmented = { fragmented: "yes" } as const;
const full = { facts: { alarms: ["NOSPACE b"] } };
const corrupt = { facts: { alarms: ["CORRUPT c"] }, of: { c: { corrupt: true as const } } };

const cases: Partial<Record<Goal, readonly Case[]>> = {
  compacted: [
    ["there is history up to a revision", { compactTo: "63" }],
    ["history was compacted to an earlier revision", { compactTo: "63" }, { facts: { compactedTo: "9" } }],
    ["history was compacted to the same revision", { compactTo: "63" }, { facts: { compactedTo: "63" } }],
    ["history was compacted to a later revision", { compactTo: "63" }, { facts: { compactedTo: "100" } }],
    ["nothing is to be compacted", {}],
    ["the first member lags behind", { compactTo: "63" }, { members: "lagging; level (leads); level" }],
    ["the first member is a learner", { compactTo: "63" }, { members: "learner; level (leads); level" }],
    ["no member serves", { compactTo: "63" }, { members: "hung; hung; hung" }],
  ],
  defragmented: [
    ["no member has much free space", {}],
    ["all members have much free space", {}, { of: { all: fragmented } }],
    ["only the leader has much free space", {}, { of: { b: fragmented } }],
    ["--force is given", { force: true }],
    [
      "--force is given, and one member has just been defragmented",
      { force: true },
      { facts: { defragmented: ["a"] } },
    ],
    ["--force is given, and one member is a learner", { force: true }, { members: "learner; level (leads); level" }],
    [
      "--force is given, and one host is unreachable",
      { force: true },
      { members: "cut off, serving; level (leads); level" },
    ],
    ["--force is given, and one member does not serve", { force: true }, { members: "hung; level (leads); level" }],
    ["--force is given, and all followers lag behind", { force: true }, { members: "lagging; level (leads); lagging" }],
    ["there is only one member", { force: true }, { members: "level (leads)" }],
    [
      "there is only one member, and downtime is accepted",
      { force: true },
      { members: "level (leads)", request: { downtime: true } },
    ],
    ["there are three members, and downtime is accepted", { force: true }, { request: { downtime: true } }],
  ],
  writable: [
    ["no member is over its quota", { compactTo: "63" }, { of: { all: { ...fragmented, belowQuota: "yes" } } }],
    ["an alarm is raised", { compactTo: "63" }, full],
    [
      "a member is over its quota, and no alarm is raised yet",
      { compactTo: "63" },
      { of: { a: { belowQuota: "no" } } },
    ],
    ["another alarm is raised", { compactTo: "63" }, corrupt],
    ["the only member is over its quota", { compactTo: "63" }, { ...full, members: "level (leads)" }],
    ["one of two members is over its quota", { compactTo: "63" }, { ...full, members: "level; level (leads)" }],
  ],
  restarted: [
    ["a follower is named", {}, { request: { only: ["a"] } }],
    ["the leader is named", {}, { request: { only: ["b"] } }],
    ["all members are named", {}, { request: { only: ["a", "b", "c"] } }],
    ["one member runs but does not serve", {}, { members: "level (leads); level; hung" }],
    ["another member runs but does not serve", {}, { members: "level; level (leads); hung", request: { only: ["a"] } }],
    ["there is only one member", {}, { members: "level (leads)" }],
    [
      "there is only one member, and downtime is accepted",
      {},
      { members: "level (leads)", request: { downtime: true } },
    ],
    [
      "one of two members runs but does not serve, and downtime is accepted",
      {},
      { members: "level (leads); hung", request: { downtime: true } },
    ],
    [
      "the leader is named, and there is a former member without files",
      {},
      { request: { only: ["b"] }, spec: { former: [{ ...(sampleSpec().members[2] as MemberSpec), name: "gone" }] } },
    ],
    [
      "one member runs but does not serve, and downtime is accepted",
      {},
      { members: "level (leads); level; hung", request: { downtime: true } },
    ],
  ],
  rebuilt: [
    ["a follower has wrong data", { rebuild: "c", condemned: ["c"] }, corrupt],
    ["the leader has wrong data", { rebuild: "c" }, { ...corrupt, members: "level; level; level (leads)" }],
    [
      "a member leads a cluster of its own",
      { rebuild: "c", condemned: ["c"] },
      { members: "level (leads); level; level", of: { c: { corrupt: true, data: "foreign", leader: true } } },
    ],
    [
      "the leader and the first member have wrong data",
      { rebuild: "c" },
      {
        members: "level; level; level (leads)",
        of: { a: { corrupt: true }, c: { corrupt: true } },
        facts: { alarms: ["CORRUPT a", "CORRUPT c"] },
      },
    ],
    [
      "the leader has wrong data, and all followers lag behind",
      { rebuild: "c" },
      { ...corrupt, members: "lagging; lagging; level (leads)" },
    ],
    ["it does not serve", { rebuild: "c" }, { members: "level; level (leads); hung" }],
    ["it has failed", { rebuild: "c" }, { members: "level; level (leads); failed" }],
    [
      "it has never started in this cluster, and has the data of one with the same IDs",
      { rebuild: "c" },
      { members: "level; level (leads); stopped", of: { c: { listed: "unstarted" } } },
    ],
    ["it has the right data", { rebuild: "c" }],
    ["it has joined again as a learner", { rebuild: "c" }, { members: "level; level (leads); learner" }],
    ["it was removed, and still has its data", { rebuild: "c" }, { members: "level; level (leads); removed" }],
    [
      "it was removed, and its host is unreachable",
      { rebuild: "c" },
      { members: "level; level (leads); removed", of: { c: { reachable: "no" } } },
    ],
    ["it is not a member", { rebuild: "x" }],
    [
      "another member is to have another unit",
      { rebuild: "c" },
      { ...corrupt, of: { b: { unit: "another" }, c: { corrupt: true } } },
    ],
    ["its host is unreachable", { rebuild: "c" }, { ...corrupt, members: "level; level (leads); cut off, serving" }],
    ["another member is stopped", { rebuild: "c" }, { ...corrupt, members: "stopped; level; level; level (leads)" }],
    [
      "the alarm is wrong: all members have the same hash",
      { rebuild: "c", cleared: ["a", "b", "c"] },
      { facts: corrupt.facts },
    ],
    [
      "the alarm is wrong: all voters have the same hash",
      { rebuild: "c", cleared: ["a", "b", "c"] },
      { members: "level; level (leads); level; learner", facts: corrupt.facts },
    ],
    [
      "it has wrong data, and a new host is to join",
      { rebuild: "c" },
      { ...corrupt, change: "add 1", members: "level; level (leads); level; prepared" },
    ],
    [
      "it was added and not started, and another member is stopped",
      { rebuild: "c" },
      { members: "stopped; level; announced; level (leads)" },
    ],
    [
      "it was added at another address",
      { rebuild: "c" },
      { change: "readdress 1", members: "level; level (leads); announced" },
    ],
    ["some hashes could not be compared", { rebuild: "c", cleared: ["b", "c"] }, { facts: corrupt.facts }],
  ],
};

it.each<[Goal, Partial<Upkeep>, Otherwise, object]>([
  [
    ...(["compacted", { compactTo: "63" }, { members: "level (leads); lagging; level" }] as const),
    { members: ["a", "c"] },
  ],
  ["defragmented", { force: true }, {}, { downtime: false }],
  ["rebuilt", { rebuild: "c", cleared: ["a", "b", "c"] }, { facts: corrupt.facts }, { cleared: ["a", "b", "c"] }],
])("passes the needed options to the first step for the goal %s", (goal, upkeep, other, expected) => {
  const { request, facts } = otherwise({ ...other, request: { goal, upkeep: { ...noUpkeep, ...upkeep } } });
  expect(converge(request, facts, []).stages[0]?.steps[0]).toMatchObject(expected);
});

it.each(Object.entries(cases))("plans for the goal %s", async (goal, all) => {
  const page = pageOf(
    all.map(([title, upkeep, other = {}]) => {
      const asked = { ...other.request, goal: goal as Goal, upkeep: { ...noUpkeep, ...upkeep } };
      return [title, otherwise({ ...other, request: asked })];
    }),
  );
  await expect(page).toMatchFileSnapshot(`__golden__/upkeep-${goal}.txt`);
});
