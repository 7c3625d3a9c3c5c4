import type { Situation } from "../observed.ts";

const noList = { listed: "unknown", listedPeerUrl: "" } as const;
const lost = { ...noList, data: "absent" } as const;
const foreign = { data: "foreign" } as const;
const down = "stopped; stopped; stopped";
const twoDown = "level (leads); level; stopped";
const mounted = { marker: '{"clusterId":"cafe","mount":"/data"}' };

/** Missing data, and data of other clusters or programs. */
export const dataHazards: Readonly<Record<string, Situation>> = {
  "one member has no data, and two serve": { members: "level (leads); level; disk lost" },
  "one member has no data, and another disk was mounted before": {
    ...{ members: "level (leads); level; disk lost", hosts: { c: mounted }, of: { c: { mount: "/" } } },
  },
  "one member has no data, and the same disk was mounted before": {
    ...{ members: "level (leads); level; disk lost", hosts: { c: mounted }, of: { c: { mount: "/data" } } },
  },
  "one member's missing data is to be replaced, and the others are stopped": {
    ...{ members: "stopped; stopped; disk lost", of: { c: { listed: "started" } }, request: { replaceData: ["c"] } },
  },
  "one member's missing data is to be replaced, and two serve": {
    members: "level (leads); level; disk lost",
    request: { replaceData: ["c"] },
  },
  "one member has no data, and --move-aside names it": {
    ...{ members: "level (leads); level; disk lost", request: { moveAside: ["c"] } },
  },
  "one member has neither data nor a marker": { members: "level (leads); level; disk and mark lost" },
  "one member was added and not started": { members: "level (leads); level; announced" },
  "one member runs without data": { members: twoDown, of: { b: { data: "absent" } } },
  "one member has no data, and all are stopped": { members: down, of: { all: noList, b: lost } },
  "one member has no data, one is starting, and one is stopped": {
    members: down,
    of: { all: noList, a: { ...noList, process: "up" }, b: lost },
  },
  "two members have no data, and all are stopped": { members: down, of: { all: noList, a: lost, b: lost } },
  "one member has neither data nor a marker, and all are stopped": {
    members: down,
    of: { all: noList, b: { ...lost, marker: "no" } },
  },
  "two members have neither data nor a marker, and all are stopped": {
    ...{ members: down, of: { all: noList, a: { ...lost, marker: "no" }, b: { ...lost, marker: "no" } } },
  },
  "no member has data yet": { members: down, facts: { formed: "no" }, of: { all: { ...lost, marker: "no" } } },
  "no member has data, and one has a marker": {
    ...{ members: down, facts: { formed: "no" }, of: { all: { ...lost, marker: "no" }, b: { marker: "yes" } } },
  },
  "two members are stopped, and one of them has no data and is started in the member list": {
    ...{ members: "level; disk lost; stopped", of: { b: { marker: "no" } } },
  },
  "two members are stopped, and one of them was added and not started": {
    ...{ members: "level; stopped; stopped", of: { b: { listed: "unstarted", data: "absent", marker: "no" } } },
  },
  "one member has foreign data, and two serve": { members: "level (leads); level; foreign data" },
  "foreign data with a known cluster ID and member ID": {
    ...{ members: "level (leads); level; foreign data" },
    hosts: {
      c: {
        data: { kind: "member", clusterId: "c0ffee", memberId: "f00d", file: "" } as never,
        service: { state: "stopped" } as never,
      },
    },
  },
  "data of a removed member": {
    ...{ members: "level (leads); level; foreign data" },
    hosts: { c: { data: { kind: "member", clusterId: "cafe", memberId: "f00d" } } },
  },
  "data without a write-ahead log": {
    ...{ members: "level (leads); level; foreign data" },
    hosts: { c: { data: { kind: "foreign", found: ["member"] } } },
  },
  "data that quorate may not read": {
    ...{ members: "level (leads); level; stopped", of: { c: { data: "unknown" } } },
    hosts: { c: { data: { kind: "denied", path: "/var/lib/etcd/member/wal" } } },
  },
  "data that quorate may not read, and on which etcd runs": {
    ...{ members: "level (leads); level; hung", of: { c: { data: "unknown" } } },
    hosts: { c: { data: { kind: "denied", path: "/var/lib/etcd/member/wal" } } },
  },
  "all members have lost their data": { members: down, of: { all: lost } },
  "a data folder with other files": {
    ...{ members: "level (leads); level; foreign data" },
    hosts: { c: { data: { kind: "foreign", found: ["1", "2", "3", "4", "5", "6"] } } },
  },
  "foreign data that is to be moved aside": {
    ...{ members: "level (leads); level; foreign data", request: { moveAside: ["c"] } },
  },
  "foreign data on which etcd runs": {
    members: "level (leads); level; hung",
    of: { c: foreign },
    request: { moveAside: ["c"] },
  },
  "foreign data on one host of a new cluster": {
    ...{ members: down, facts: { formed: "no" }, of: { all: { ...lost, marker: "no" }, b: { ...noList, ...foreign } } },
  },
  "foreign data while all other hosts are unreachable": {
    members: "cut off, dead; cut off, dead; foreign data",
    of: { all: noList },
  },
  "an unreachable host without data": { members: "level (leads); level; cut off, dead", of: { c: { data: "absent" } } },
  "one member has no data, and the others are starting": {
    members: down,
    of: { a: { ...noList, process: "up", peer: "yes" }, b: { ...noList, process: "up", peer: "yes" }, c: lost },
  },
  "one member has the marker of a previous member ID": {
    members: "level (leads); level; announced",
    of: { c: { marker: "yes" } },
  },
  "one member has no data, and the previous disk is unknown": {
    ...{ members: "level (leads); level; disk lost", hosts: { c: { marker: '{"clusterId":"cafe"}' } } },
    of: { c: { mount: "/" } },
  },
  "one member has no data, and the current disk is unknown": {
    members: "level (leads); level; disk lost",
    hosts: { c: mounted },
  },
  "foreign data on one host while the others form a cluster": {
    ...{ members: "hung; hung; foreign data", facts: { formed: "no" }, of: { all: noList } },
  },
  "one member has no data, and another runs on data that quorate may not read": {
    ...{ members: "hung; stopped; stopped", of: { all: noList, a: { data: "unknown" }, c: lost } },
  },
};
