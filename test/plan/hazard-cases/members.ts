import type { Situation } from "../observed.ts";

const noList = { listed: "unknown", listedPeerUrl: "" } as const;
const away = { reachable: "no", process: "unknown", data: "unknown", unit: "unknown" } as const;
const oneLess = { change: "remove 1", members: "level; level (leads); stopped" } as const;
const twoLess = { change: "remove 2", members: "stopped; stopped; stopped" } as const;

/** Members that are not in the file, and members that were taken out of it while no member serves the list. */
export const memberHazards: Readonly<Record<string, Situation>> = {
  "an unexpected member": {
    change: "an unexpected member is listed",
    members: "level; level; level (leads); cut off, serving",
  },
  "an unexpected member that is to be removed": {
    ...{ change: "an unexpected member is removed", members: "level; level; level (leads); cut off, serving" },
  },
  "an unexpected member that was never started": {
    ...{ change: "an unexpected member is listed", members: "level; level; level (leads); announced" },
  },
  "an unexpected member when the cluster is to be stopped": {
    ...{ change: "an unexpected member is listed", members: "level; level; level (leads); cut off, serving" },
    request: { goal: "stopped" },
  },
  "an unexpected member that was never started when the cluster is to be stopped": {
    ...{
      change: "an unexpected member is listed",
      members: "level; level; level (leads); announced",
      request: { goal: "stopped" },
    },
  },
  "an unexpected member when the cluster is to be destroyed": {
    ...{ change: "an unexpected member is listed", members: "level; level; level (leads); cut off, serving" },
    request: { goal: "absent" },
  },
  "an unexpected member that --remove names when the cluster is to be destroyed": {
    ...{ change: "an unexpected member is listed", members: "level; level; level (leads); cut off, serving" },
    request: { goal: "absent", remove: ["d"] },
  },
  "--remove names a member that is in the file": { request: { remove: ["c"] } },
  "--remove names an unknown member": { request: { remove: ["typo"] } },
  "two of three members were taken out of the file while all are stopped": { ...twoLess, of: { all: noList } },
  "two were taken out, and one of them runs": { ...twoLess, of: { all: noList, c: { ...noList, process: "up" } } },
  "two were taken out, and there is no record of a cluster": {
    ...twoLess,
    of: { all: noList },
    facts: { formed: "no" },
  },
  "two were taken out, and one of them never had data": {
    ...{ ...twoLess, of: { all: noList, c: { ...noList, data: "absent", marker: "no" } } },
  },
  "two were taken out, and one of them has lost its data": {
    ...twoLess,
    of: { all: noList, c: { ...noList, data: "absent" } },
  },
  "two were taken out, and their hosts are unreachable": {
    ...{ ...twoLess, of: { all: noList, b: { ...away, ...noList }, c: { ...away, ...noList } } },
  },
  "two were taken out, and --remove names one of them": {
    ...{ ...twoLess, of: { all: noList, c: { ...away, ...noList } }, request: { remove: ["c"] } },
  },
  "two were taken out, and --remove names both": {
    ...{ ...twoLess, of: { all: noList, b: { ...away, ...noList }, c: { ...away, ...noList } } },
    request: { remove: ["b", "c"] },
  },
  "two were taken out, and --remove names both although their hosts are reachable": {
    ...twoLess,
    of: { all: noList },
    request: { remove: ["b", "c"] },
  },
  "one of three members was taken out of the file while all are stopped": {
    ...oneLess,
    members: "stopped; stopped; stopped",
    of: { all: noList },
  },
  "one was taken out, and another has lost its data": {
    ...{ ...oneLess, members: "stopped; stopped; stopped", of: { all: noList, a: { ...noList, data: "absent" } } },
  },
  "two were taken out, and the third serves": { ...twoLess, members: "level; stopped; stopped" },
  "two were taken out, and the third is in the member list": {
    ...twoLess,
    of: { all: noList, a: { listed: "started" } },
  },
  "two were taken out, one of them runs, and the third has lost its data": {
    ...{ ...twoLess, of: { all: noList, a: { data: "absent" }, c: { process: "up" } } },
  },
};
