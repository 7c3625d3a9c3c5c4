import { noUpkeep, type Upkeep } from "../../../src/engine/plan/upkeep.ts";
import type { Goal } from "../../../src/engine/plan/plan.ts";
import { fullDisk, type Situation } from "../observed.ts";
import { otherwise } from "../world-of.ts";

const asked = (goal: Goal, upkeep: Partial<Upkeep> = {}, more: Situation = {}): Situation => ({
  ...more,
  request: { goal, upkeep: { ...noUpkeep, ...upkeep }, ...more.request },
});
const rebuild = (more: Situation = {}, upkeep: Partial<Upkeep> = {}): Situation =>
  asked("rebuilt", { rebuild: "c", ...upkeep }, more);
const force = { force: true };
const wrong = { corrupt: true } as const;
const fragmented = { fragmented: "yes" } as const;

/** The member a has 100 MiB in use, on a disk with 1 MiB free. */
const withoutRoom = (version: string, facts: Situation["facts"] = {}, disk = fullDisk): Situation => ({
  facts,
  of: { all: fragmented },
  hosts: { a: { disks: { "/var/lib/etcd": disk } } },
  observation: { etcd: { a: { state: "serving", status: { version, dbSizeInUse: 100n << 20n } } as never } },
});
const full = { alarms: ["NOSPACE a"] };

/** Problems that prevent maintenance of the database. */
export const upkeepHazards: Readonly<Record<string, Situation>> = {
  "compaction without problems": asked("compacted"),
  "compaction without a quorum": asked("compacted", {}, { members: "level; stopped; stopped" }),
  "compaction when members run and none serves": asked("compacted", {}, { members: "hung; hung; hung" }),
  "compaction while the alarms cannot be listed": asked("compacted", {}, { facts: { alarms: ["UNKNOWN"] } }),
  "compaction during a CORRUPT alarm": asked("compacted", {}, { facts: { alarms: ["CORRUPT b", "NOSPACE a"] } }),
  "compaction during a NOSPACE alarm": asked("compacted", {}, { facts: { alarms: ["NOSPACE a"] } }),
  "keys are written without problems": asked("keys-written"),
  "keys are written during a NOSPACE alarm": asked("keys-written", {}, { facts: { alarms: ["NOSPACE a"] } }),
  "a restart of a stopped member": asked(
    "restarted",
    {},
    { members: "stopped; level (leads); level", request: { only: ["a"] } },
  ),
  "a restart of a member whose host is unreachable": asked(
    "restarted",
    {},
    { members: "cut off, serving; level (leads); level", request: { only: ["a"] } },
  ),
  "a restart of a member that runs with another unit": asked("restarted", {}, { request: { only: ["a"] } }),
  "defragmentation of all members": asked("defragmented", force),
  "defragmentation of no member, and one lags behind": asked(
    "defragmented",
    {},
    { members: "lagging; level (leads); level" },
  ),
  "defragmentation of all members, and one lags behind": asked("defragmented", force, {
    members: "lagging; level (leads); level",
  }),
  "defragmentation of one fragmented member, and another lags behind": {
    ...asked("defragmented", {}, { members: "lagging; level (leads); level", of: { b: fragmented } }),
  },
  "defragmentation of two members": asked("defragmented", force, { members: "level; level (leads)" }),
  "defragmentation of two members, and downtime is accepted": {
    ...asked("defragmented", force, { members: "level; level (leads)", request: { downtime: true } }),
  },
  "defragmentation on a full disk": asked("defragmented", {}, withoutRoom("3.5.17")),
  "defragmentation on a full disk, forced": asked("defragmented", force, withoutRoom("3.5.16")),
  "recovering space on a full disk": asked("writable", {}, withoutRoom("3.5.17", full)),
  "recovering space with room for the compaction": asked(
    "writable",
    {},
    withoutRoom("3.5.17", full, { ...fullDisk, freeBytes: 80 * 2 ** 20 }),
  ),
  "recovering space on a full disk, with a version that crashes then": asked(
    "writable",
    {},
    withoutRoom("3.5.16", full),
  ),
  "defragmentation of a version that a crash can corrupt": {
    ...asked("defragmented", {}, { of: { all: fragmented, a: { ...fragmented, version: "3.5.5" } } }),
  },
  "defragmentation of a version that a crash can corrupt, accepted in the file": asked(
    "defragmented",
    {},
    {
      of: { all: fragmented, a: { ...fragmented, version: "3.5.5" } },
      spec: { etcd: { ...otherwise({}).request.spec.etcd, accept: ["defragment-crash-3.5"] } },
    },
  ),
  "defragmentation of a version that a crash can corrupt, forced": asked("defragmented", force, {
    of: { a: { version: "3.5.5" } },
  }),
  "defragmentation of the only member, whose version a crash can corrupt": {
    ...asked("defragmented", {}, { members: "level (leads)", of: { a: { ...fragmented, version: "3.5.5" } } }),
    request: { goal: "defragmented", upkeep: noUpkeep, downtime: true },
  },
  "the only member is over its quota": asked(
    "writable",
    {},
    { members: "level (leads)", facts: { alarms: ["NOSPACE a"] } },
  ),
  "one of two members is over its quota": asked(
    "writable",
    {},
    { members: "level; level (leads)", facts: { alarms: ["NOSPACE a"] } },
  ),
  "no member is over its quota, and one lags behind": asked(
    "writable",
    {},
    { members: "lagging; level; level (leads)", of: { all: fragmented } },
  ),
  "rebuild of a member with wrong data": rebuild({ of: { c: wrong } }),
  "rebuild of a member that runs but does not serve": rebuild({ members: "level; level (leads); hung" }),
  "rebuild of a member whose disk may not be mounted": rebuild({ members: "level; level (leads); disk lost" }),
  "rebuild of an unknown member": rebuild({}, { rebuild: "x" }),
  "rebuild of a member with wrong data, and another is a learner": rebuild({
    members: "learner; level (leads); level",
    of: { c: wrong },
  }),
  "rebuild of a member with wrong data whose host is unreachable": rebuild({
    members: "level; level (leads); cut off, serving",
    of: { c: wrong },
  }),
  "rebuild of a member that was not compared": rebuild(),
  "rebuild of a member with the right data": rebuild({}, { cleared: ["c"] }),
  "rebuild of a member that has joined again as a learner": rebuild({ members: "level; level (leads); learner" }),
  "rebuild of a member that was removed": rebuild({ members: "level; level (leads); removed" }),
  "rebuild of a member that was added and not started": rebuild({ members: "level; level (leads); announced" }),
  "rebuild when the data of the other members differs": rebuild({ of: { c: wrong } }, { doubt: "a and b differ" }),
  "rebuild when one of two other members is stopped": rebuild({
    members: "level; stopped; level (leads)",
    of: { c: wrong },
  }),
  "rebuild when one of three other members is stopped": {
    ...rebuild({ members: "level; stopped; level (leads); level", of: { c: wrong } }),
  },
  "rebuild when the other members run but do not serve": rebuild({ members: "hung; hung; level", of: { c: wrong } }),
  "rebuild of the only member": asked("rebuilt", { rebuild: "a" }, { members: "level (leads)", of: { a: wrong } }),
  "rebuild of a member whose data folder is a mount point": rebuild({
    ...{
      of: { c: wrong },
      hosts: { c: { disks: { "/var/lib/etcd": { real: "/var/lib/etcd", mount: "/var/lib/etcd" } as never } } },
    },
  }),
  "rebuild of a member whose data is on the system disk": rebuild({
    ...{ of: { c: wrong }, hosts: { c: { disks: { "/var/lib/etcd": { real: "/", mount: "/" } as never } } } },
  }),
  "rebuild of a member whose data is in a folder of another disk": rebuild({
    ...{
      of: { c: wrong },
      hosts: { c: { disks: { "/var/lib/etcd": { real: "/srv/etcd", mount: "/srv" } as never } } },
    },
  }),
  "rebuild of a running member whose data is missing": rebuild({ of: { c: { ...wrong, data: "absent" } } }),
  "rebuild of a stopped member that has its data": rebuild({ members: "level; level (leads); stopped" }),
  "a reachable member is over its quota, and another host is unreachable": asked(
    "writable",
    {},
    { members: "level (leads); level; cut off, serving", of: { a: { belowQuota: "no" }, c: { belowQuota: "yes" } } },
  ),
  "a reachable member is over its quota": {
    ...asked("writable", {}, { of: { c: { belowQuota: "no" } }, facts: { alarms: ["NOSPACE c"] } }),
  },
  "defragmentation when an unreachable member is over its quota": asked("defragmented", force, {
    members: "level (leads); level; cut off, serving",
    of: { c: { belowQuota: "no" } },
  }),
  "compaction when two of three members have just stopped": {
    ...asked("compacted", {}, { members: "level; stopped; stopped", of: { a: { caughtUp: "yes" } } }),
  },
  "defragmentation of two voters and a learner": asked("defragmented", force, {
    members: "level; level (leads); learner",
  }),
  "defragmentation of one fragmented member, and another runs but does not serve": {
    ...asked("defragmented", {}, { members: "hung; level (leads); level", of: { b: fragmented } }),
  },
  "defragmentation of two members when one lags behind, and downtime is accepted": {
    ...asked("defragmented", force, { members: "level (leads); lagging", request: { downtime: true } }),
  },
  "an unreachable member is over its quota": asked(
    "writable",
    {},
    { members: "level (leads); level; cut off, serving", of: { c: { belowQuota: "no" } } },
  ),
  "rebuild of a member that has joined again as a learner, and the others have no quorum": rebuild({
    members: "level; stopped; learner",
  }),
  "rebuild when the other members lag behind": rebuild({
    members: "lagging; lagging; level (leads)",
    of: { c: wrong },
  }),
  "rebuild of a member that was added as a voter and not started": {
    ...rebuild({ members: "level; level (leads); announced", of: { c: { learner: false } } }),
  },
};
