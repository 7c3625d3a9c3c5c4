/** Plans that create, stop or destroy a cluster, or clean up the hosts of former members. */
import { expect, it } from "vitest";
import type { Facts, MemberFacts } from "../../src/engine/observe/facts.ts";
import { memberNamed, type MemberSpec } from "../../src/cluster-file/spec.ts";
import { sampleSpec } from "../fake/sample-spec.ts";
import { pageOf } from "./outline.ts";
import { otherwise, type Otherwise } from "./world-of.ts";

const unformed: Partial<Facts> = { formed: "no" };
const unlisted = { listed: "unknown", listedPeerUrl: "", marker: "no" } as const;
const fresh = { ...unlisted, data: "absent", process: "stopped", config: "" } as const;
const withWal = sampleSpec({ wal: true, version: undefined });
const left = { listed: "absent", listedPeerUrl: "" } as const;
const away = { ...left, reachable: "no", process: "unknown", data: "unknown", unit: "unknown" } as const;
/** c is no longer in the file. */
const former = { change: "remove 1", members: "level; level (leads); stopped" };
const nothing: Partial<MemberFacts> = {
  ...{ data: "absent", marker: "no", unit: "absent", trust: "none", directories: {}, releases: {} },
};

const remains = {
  ...{ data: "ours", trust: "ok", unit: "0", releases: { "3.4.1": "sealed" } },
  directories: { "/var/lib/etcd": "0700 etcd:etcd" },
};

const member = (name: string): MemberSpec => memberNamed(sampleSpec(), name);
const old: MemberSpec["host"] = {
  ...(member("c").host as Extract<MemberSpec["host"], { kind: "ssh" }>),
  host: "10.9.9.9",
};
/** Files at the previous place of a member: a folder that the current member uses too, another one, and a release. */
const placeWith = (reachable: string): MemberFacts => ({
  ...(otherwise({}).facts.members["c"] as MemberFacts),
  ...{ ...nothing, membership: "former", reachable: reachable as "yes", process: "stopped" },
  directories: { "/srv/etcd": "0700 etcd:etcd", [member("c").paths.state]: "0755 root:root" },
  releases: { "3.4.1": "sealed" },
});

const starts: Readonly<Record<string, Otherwise>> = {
  "a new cluster": { members: "stopped; stopped; stopped", facts: unformed, of: { all: fresh } },
  "a new cluster with an unreachable host": {
    ...{ members: "stopped; stopped; cut off, dead", facts: unformed, of: { a: fresh, b: fresh, c: unlisted } },
  },
  "a new cluster with one running member": {
    ...{ members: "hung; stopped; stopped", facts: unformed, of: { a: unlisted, b: fresh, c: fresh } },
  },
  "a new cluster with a member marker on one host": {
    ...{ members: "stopped; stopped; stopped", facts: unformed, of: { all: fresh, b: { ...fresh, marker: "yes" } } },
  },
  "a stopped cluster": { members: "stopped; stopped; stopped" },
  "a stopped cluster with a learner": { members: "stopped; stopped; stopped", of: { b: { learner: true } } },
  "foreign data that is to be moved aside": {
    ...{ members: "level; level (leads); foreign data", request: { moveAside: ["c"] } },
  },
  "foreign data in two folders that is to be moved aside": {
    ...{ members: "level; level (leads); foreign data", request: { moveAside: ["c"] }, spec: withWal },
  },
  "foreign data of a member that --move-aside does not name": {
    members: "level; level (leads); foreign data",
    request: { moveAside: ["a"] },
  },
  "a new cluster of etcd 3.4 on arm64": {
    ...{ members: "stopped; stopped; stopped", facts: unformed, of: { all: { ...fresh, arch: "arm64" } } },
    request: { version: "3.4.37", hops: ["3.4.37"], from: undefined },
  },
  "another member for a stopped cluster of etcd 3.4 on arm64": {
    ...{ change: "add 1", members: "stopped; prepared", of: { all: { arch: "arm64" } } },
    request: { version: "3.4.37", hops: ["3.4.37"], from: "3.4.37" },
  },
  "a learner whose host is unreachable": {
    ...{ members: "level; level (leads); cut off, serving", of: { c: { learner: true } } },
  },
  "a learner that does not run": { members: "level; level (leads); foreign data", of: { c: { learner: true } } },
  "a new host while an unexpected member is a learner": {
    ...{ change: "an unexpected member is listed", members: "level; level (leads); stopped; cut off, serving" },
    of: { c: { ...left, data: "absent", marker: "no" }, d: { learner: true } },
  },
  "a new host on which etcd already runs": {
    members: "level; level (leads); hung",
    of: { c: { ...left, data: "absent" } },
  },
  "a new cluster whose members have another order in the file": {
    ...{ members: "stopped; stopped; stopped", facts: unformed, of: { all: fresh } },
    spec: { members: sampleSpec({ version: undefined }).members.toReversed() },
  },
  "a removed member that still serves": { change: "settings", of: { c: left } },
  "an unstarted member with the marker of a previous member ID": {
    ...{ members: "level; level (leads); announced", of: { c: { marker: "yes" } } },
  },
  "an unstarted voter": {
    ...{ members: "level; level (leads); announced", of: { c: { learner: false, added: true } } },
  },
  "other settings for a stopped, adopted member": {
    ...{ members: "level; level (leads); stopped" },
    of: { c: { unit: "theirs", adopted: { unit: "theirs", config: "theirs" } } },
  },
  ...Object.fromEntries(
    (
      [
        ["a refused version", "3.5.1", {}],
        ["a refused version with which it was adopted", "3.5.1", { adopted: { unit: "u", config: "c" } }],
        ["an older patch version", "3.5.16", {}],
        ["an older minor version", "3.4.37", {}],
        ["a refused version, and is to run the next minor version", "3.5.1", {}, "3.6.16"],
      ] as const
    ).map(([what, version, d, next = "3.5.30"]): [string, Otherwise] => [
      `another member for a cluster that runs ${what}`,
      {
        ...{ change: "add 1", members: "level; level (leads); prepared", of: { a: { version }, b: { version }, c: d } },
        request: { version: next, hops: [next], from: version },
      },
    ]),
  ),
  "a member whose data is missing": { members: "level; level (leads); disk lost" },
  "a member whose missing data is to be replaced": {
    ...{ members: "level; level (leads); disk lost", request: { replaceData: ["c"] } },
  },
  "an unstarted member with another address in the file": {
    ...{ change: "readdress 1", members: "level; level (leads); announced" },
  },
  "an unstarted learner": { members: "level; level (leads); announced" },
  "a cluster file without TLS": { spec: { tls: undefined } },
  "members without a marker": { of: { a: { marker: "no" }, b: { marker: "unknown" } } },
};

const ends: Readonly<Record<string, Otherwise>> = {
  "stop a cluster": { request: { goal: "stopped" } },
  "stop a cluster in which some members run": {
    request: { goal: "stopped" },
    members: "stopped; level (leads); failed",
  },
  "stop a cluster with an unreachable host": {
    request: { goal: "stopped" },
    members: "cut off, serving; level; level (leads)",
  },
  "stop a cluster with a running former member": {
    ...former,
    request: { goal: "stopped" },
    members: "level (leads); level; level",
  },
  "destroy a cluster": { request: { goal: "absent" } },
  "destroy a cluster with separate log folders": { request: { goal: "absent" }, spec: withWal },
  "destroy a cluster of which some files are left": {
    ...{ request: { goal: "absent" }, members: "stopped; stopped; cut off, dead" },
    of: { a: nothing, b: { ...nothing, marker: "yes" } },
  },
  ...Object.fromEntries(
    (["data", "trust", "unit", "releases", "directories"] as const).map((what) => [
      `destroy a cluster of which only this is left: ${what}`,
      {
        ...{ request: { goal: "absent" as const }, members: "stopped (leads)" },
        of: {
          a: { ...nothing, [what]: remains[what] },
        },
      },
    ]),
  ),
  "destroy a cluster whose binaries are used by other programs": {
    ...{ request: { goal: "absent" }, members: "stopped (leads)", of: { all: { sharedWith: ["k3s"] } } },
  },
  "destroy a cluster of which only binaries are left that other programs use": {
    ...{ request: { goal: "absent" }, members: "stopped (leads)" },
    of: { all: { ...nothing, sharedWith: ["k3s"], releases: { "3.5.30": "sealed" } } },
  },
  "stop a cluster when another cluster uses the paths of one member": {
    request: { goal: "stopped" },
    of: { c: { occupied: true } },
  },
  "destroy a cluster when another cluster uses the paths of one member": {
    request: { goal: "absent" },
    of: { c: { occupied: true } },
  },
  ...Object.fromEntries(
    [
      { where: "the host of a member", host: member("c").host, binaries: member("c").paths.binaries, reachable: "yes" },
      {
        where: "the host of a member, with another folder for binaries",
        host: member("c").host,
        binaries: "/srv/bin",
        reachable: "yes",
      },
      { where: "a host without a member", host: old, binaries: member("c").paths.binaries, reachable: "yes" },
      { where: "an unreachable host", host: old, binaries: member("c").paths.binaries, reachable: "no" },
    ].map(({ where, host, binaries, reachable }): [string, Otherwise] => [
      `destroy a cluster that had a member on ${where}`,
      {
        request: { goal: "absent" },
        spec: {
          places: [{ ...member("c"), name: "old", host, paths: { ...member("c").paths, binaries, data: "/srv/etcd" } }],
        },
        facts: { members: { ...otherwise({}).facts.members, old: placeWith(reachable) } },
      },
    ]),
  ),
  "a removed member has a unit and data": { ...former, of: { c: left } },
  "a removed member still runs an old version": {
    ...{ change: "remove 1", members: "level; level (leads); level", of: { c: { ...left, version: "3.4.37" } } },
  },
  "a removed member has data and no unit": { ...former, of: { c: { ...left, unit: "absent" } } },
  "--remove names a former member that is still in the member list": {
    ...{ change: "remove 1", members: "level; level (leads); cut off, dead", request: { remove: ["c"] } },
  },
  "a removed member has a unit and no data": { ...former, of: { c: { ...left, data: "absent" } } },
  "a removed member has no files": { ...former, of: { c: { ...left, ...nothing } } },
  ...Object.fromEntries(
    Object.entries({ unit: "0", data: "ours", trust: "ok", marker: "yes" }).map(([what, value]) => [
      `of a removed member, only this is left: ${what}`,
      { ...former, of: { c: { ...left, ...nothing, [what]: value } } },
    ]),
  ),
  "the host of a removed member is unreachable": { ...former, of: { c: away } },
  "the host of a removed member is unreachable, and another member has its peer URL": {
    ...{ ...former, of: { c: away, a: { listedPeerUrl: "https://10.64.3.9:2380" } } },
  },
  "--remove names a removed member whose host is unreachable": {
    ...former,
    of: { c: away },
    request: { remove: ["c"] },
  },
  "--remove names a removed member without files": {
    ...former,
    of: { c: { ...left, ...nothing } },
    request: { remove: ["c"] },
  },
};

it.each([
  ["starts", starts],
  ["ends", ends],
])("plans for %s", async (name, all) => {
  const page = pageOf(Object.entries(all).map(([title, other]) => [title, otherwise(other)]));
  await expect(page).toMatchFileSnapshot(`__golden__/life-${name}.txt`);
});
