import type { ServiceFact } from "../../../src/adapters/host/host.ts";
import { QuorateError } from "../../../src/base/errors/errors.ts";
import { trustPaths } from "../../../src/engine/observe/question.ts";
import { sampleSpec } from "../../fake/sample-spec.ts";
import type { Situation } from "../observed.ts";
import { otherwise } from "../world-of.ts";

const down = "stopped; stopped; stopped";
const noList = { listed: "unknown", listedPeerUrl: "" } as const;
const lost = { ...noList, data: "absent", marker: "no" } as const;
const unit = (flags: string): Pick<Situation, "hosts"> => ({
  hosts: { c: { texts: { "/etc/systemd/system/etcd.service": `[Service]\nExecStart=etcd ${flags}` } } },
});
const moved = unit("--data-dir=/srv/etcd");
const withWal = { members: sampleSpec({ wal: true }).members };

const service = { state: "running", restarts: 0, dropIns: [], logTail: [] } as const;
const runs = (executable: string): { readonly service: never } => ({ service: { ...service, executable } as never });
const theirs = runs("/usr/bin/etcd");
const opens = (elsewhere: ServiceFact["elsewhere"]): { readonly service: never } => ({
  service: { ...service, elsewhere } as never,
});
/** All members run this version, which quorate did not install. */
const replacedBy = (version: string, from: string | undefined = "3.5.30"): Situation => ({
  ...{ request: { from, version: "3.5.30" }, of: { all: { version } } },
  hosts: { a: theirs, b: theirs, c: theirs },
});

const { members } = sampleSpec();
const urls = members.map(({ peer }) => peer.url);
/** The peer URLs of a, b and c in the member list, as indexes of members in the file. */
const listedAt = (...places: readonly number[]): Situation => ({
  of: Object.fromEntries(
    ["a", "b", "c"].map((name, index) => [name, { listedPeerUrl: urls[places[index] ?? 9] ?? "" }]),
  ),
});

/** The member list has this name at the address that c has in the file. */
const called = (name: string): Situation => {
  const entry = { id: "1", name, peerUrls: [urls[2]], clientUrls: ["x"], isLearner: false };
  const endpoint = {
    state: "serving",
    status: { raftAppliedIndex: 1n, dbSize: 20_480n },
    listing: { members: [entry] },
  };
  return { observation: { etcd: { a: endpoint as never } } };
};

const absent = { request: { goal: "absent" } } as const;
const others = { of: { c: { occupied: true } } } as const;
const ownedBy = (data: string, key = "etcd"): Situation["hosts"] => ({
  c: {
    dataOwners: [data],
    stats: {
      "/var/lib/etcd": { kind: "dir", mode: "0700", owner: data, group: data, size: 0, target: undefined },
      ...Object.fromEntries(
        trustPaths(sampleSpec(), members[2] as (typeof members)[number]).keys.map((path) => [
          path,
          { kind: "file", mode: "0600", owner: key, group: key, size: 1, target: undefined } as const,
        ]),
      ),
    },
  },
});
const closed = (...folders: string[]): Situation => ({ hosts: { c: { closed: folders } } });
const plain = { spec: { service: { ...sampleSpec().service, kind: "process" } } } as const;
const { facts: asTheFileSays } = otherwise({});
/** The unit of a, which starts it with this configuration. */
const unitOfA = (config: string, flags = "--data-dir=/var/lib/etcd"): Situation["hosts"] => ({
  a: {
    texts: {
      "/etc/systemd/system/etcd.service": `[Service]\nExecStart=etcd ${flags}\nEnvironment=QUORATE_CONFIG=${config}`,
    },
  },
});
const restart = { request: { goal: "restarted", only: ["a"] } } as const;
const configOfA = asTheFileSays.members["a"]?.config ?? "";
const withRecorded = {
  members: members.map((member) => ({ ...member, recordedUnit: "/etc/systemd/system/old.service" })),
};
const onNone = new QuorateError("E_HOST_UNREACHABLE", "c: no answer");
const away = { hosts: { c: { reach: "unreachable", error: onNone } as never } };
const denied = new QuorateError("E_SSH_DENIED", "it accepts no key");

/** Data, binaries, names and addresses that differ from the file. */
export const placeHazards: Readonly<Record<string, Situation>> = {
  "data in another folder, and a marker": { members: down, of: { c: { ...lost, marker: "yes" } }, ...moved },
  "data in another folder, and the member is in the member list": {
    members: down,
    of: { c: { ...lost, listed: "started" } },
    ...moved,
  },
  "data in another folder, and etcd runs on it": { members: "level; level (leads); hung", of: { c: lost }, ...moved },
  "data in another folder, and no record of the member": { members: down, of: { c: lost }, ...moved },
  "data in the folder of the file, and the unit names another one": { members: down, ...moved },
  "a unit that names the data folder by a variable": {
    ...{ members: down, of: { c: { ...lost, marker: "yes" } } },
    ...unit("--data-dir=${DIR}"),
  },
  "an adopted member's unit that names the data folder by a variable": {
    ...{ of: { c: { ...lost, adopted: { unit: "u", config: "c" } } } },
    ...unit("--data-dir=${DIR}"),
  },
  "a stopped, adopted member's unit that names the data folder by a variable": {
    ...{ members: down, of: { c: { ...lost, marker: "yes", adopted: { unit: "u", config: "c" } } } },
    ...unit("--data-dir=${DIR}"),
  },
  "data in another folder that is to be replaced": {
    ...{ members: down, of: { c: { ...lost, marker: "yes" } }, request: { replaceData: ["c"] } },
    ...moved,
  },
  "data in another folder that is to be moved aside": {
    ...{ members: down, of: { c: { ...lost, marker: "yes" } }, request: { moveAside: ["c"] } },
    ...moved,
  },
  "data in another folder that is to be replaced while etcd runs on it": {
    ...{ members: "level; level (leads); hung", of: { c: lost }, request: { replaceData: ["c"] } },
    ...moved,
  },
  "a log that is to get a separate folder": {
    ...{ members: down, of: { c: { ...lost, marker: "yes" } }, spec: withWal },
    ...unit("--data-dir=/var/lib/etcd"),
  },
  "a log that has a separate folder, and the file names none": {
    ...{ members: down, of: { c: { ...lost, marker: "yes" } } },
    ...unit("--data-dir=/var/lib/etcd --wal-dir=/srv/wal"),
  },
  "data that is missing in the folder of the unit": {
    ...{ members: down, of: { c: { ...lost, marker: "yes" } } },
    ...unit("--data-dir=/var/lib/etcd"),
  },

  "a copy of the data, and etcd runs on the original": {
    hosts: { c: opens({ data: "/srv/etcd", wal: "/srv/etcd/member/wal" }) },
  },
  "a copy of the log, and etcd writes to the original": { hosts: { c: opens({ data: undefined, wal: "/srv/wal" }) } },
  "data below a disk that was mounted after etcd started": {
    hosts: { c: opens({ data: "/var/lib/etcd", wal: undefined }) },
  },
  "data in another folder, and quorate may not read the folder of the file": {
    hosts: { c: { ...opens({ data: "/srv/etcd", wal: undefined }), data: { kind: "denied", path: "/var/lib/etcd" } } },
  },

  "a unit that had another name": {
    ...{ spec: withRecorded, hosts: { c: { texts: { "/etc/systemd/system/old.service": "" } } } },
  },
  "paths that another cluster uses when the cluster is to be stopped": { ...others, request: { goal: "stopped" } },
  "paths that another cluster uses when the cluster is to be destroyed": { ...others, ...absent },
  "paths that another cluster uses when the cluster is to be destroyed, and --remove names the member": {
    ...others,
    request: { goal: "absent", remove: ["c"] },
  },
  "paths that another cluster uses when members are to be restarted": { ...others, request: { goal: "restarted" } },

  "data of another user, and its member runs": { hosts: ownedBy("root") },
  "data of another user, and its member is to be restarted": { hosts: ownedBy("root"), of: { c: { config: "x" } } },
  "data of another user, and its member is stopped": {
    members: "level; level (leads); stopped",
    hosts: ownedBy("root"),
  },
  "data of another user on one host, and of the right user on another": {
    ...{ members: "level; level (leads); stopped", hosts: { ...ownedBy("root"), a: ownedBy("etcd")?.["c"] ?? {} } },
  },
  "data of two other users": {
    ...{ members: "stopped; level (leads); level" },
    hosts: { ...ownedBy("root"), a: ownedBy("ops")?.["c"] ?? {} },
  },
  "foreign data of another user": { of: { c: { data: "foreign" } }, hosts: ownedBy("root") },
  "keys of another user": { hosts: ownedBy("etcd", "root") },
  "data of another user, and members are plain processes": { ...plain, hosts: ownedBy("root") },

  "a parent folder of the data that etcd's user may not enter": closed("/var/lib"),
  "a parent folder that etcd's user may not enter, and the member is to be restarted": {
    ...closed("/var/lib"),
    of: { c: { config: "x" } },
  },
  "a parent folder that etcd's user may not enter, and the member is stopped": {
    ...closed("/var/lib", "/home"),
    members: "level; level (leads); stopped",
  },
  "a parent folder that etcd's user may not enter, and members are plain processes": {
    ...plain,
    ...closed("/var/lib"),
  },
  "a folder that etcd's user may not enter and does not need": closed("/home"),
  "a parent folder of a link's target that etcd's user may not enter": {
    hosts: { c: { closed: ["/srv"], disks: { "/var/lib/etcd": { real: "/srv/etcd" } as never } } },
  },

  "a restart with an unchanged unit": { ...restart, hosts: unitOfA(configOfA) },
  "a restart with an unchanged unit, and the file has other settings": {
    ...{ ...restart, hosts: unitOfA("another"), of: { a: { config: "another" } } },
  },
  "a restart with a changed unit": { ...restart, hosts: unitOfA("another") },
  "a restart of a process that quorate did not start": { ...restart, hosts: unitOfA(""), of: { a: { config: "" } } },
  "a restart of an adopted member": {
    ...{ ...restart, hosts: unitOfA("none"), of: { a: { unit: "u", adopted: { unit: "u", config: "c" } } } },
  },
  "a restart of an adopted member whose unit was changed": {
    ...{ ...restart, hosts: unitOfA("none"), of: { a: { unit: "v", adopted: { unit: "u", config: "c" } } } },
  },
  "a restart of an adopted member that was restarted since its adoption": {
    ...{
      ...restart,
      hosts: unitOfA("none"),
      of: { a: { config: "", unit: "u", adopted: { unit: "u", config: "c" } } },
    },
  },
  "a restart of a member that has just stopped": {
    ...restart,
    hosts: unitOfA(configOfA),
    of: { a: { process: "stopped" } },
  },
  "a restart of a member whose unit names its log folder": {
    ...restart,
    hosts: {
      a: {
        ...unitOfA(configOfA, "--data-dir=/var/lib/etcd --wal-dir=/srv/wal")?.["a"],
        ...opens({ data: undefined, wal: "/srv/wal" }),
      },
    },
  },
  "a restart of a member that runs on other data than its unit names": {
    ...restart,
    hosts: { a: { ...unitOfA(configOfA)?.["a"], ...opens({ data: "/srv/etcd", wal: undefined }) } },
  },
  "a restart of a member whose unit names its data folder": {
    ...restart,
    hosts: {
      a: { ...unitOfA(configOfA, "--data-dir=/srv/etcd")?.["a"], ...opens({ data: "/srv/etcd", wal: undefined }) },
    },
  },

  "data that was moved aside when the cluster is to be destroyed": {
    ...absent,
    hosts: {
      c: { moved: ["/var/lib/etcd.aside-1", "/etc/systemd/system/etcd.service.d/x.conf.before-quorate"] },
      b: { machineId: "machine-c", moved: ["/var/lib/etcd.aside-1"] },
    },
  },
  "binaries that other programs use when the cluster is to be destroyed": {
    ...absent,
    hosts: {
      c: { releases: { "/opt/etcd/etcd-v3.5.30": "x" }, binaryUsers: [{ unit: "/etc/systemd/system/k3s.service" }] },
    },
  },
  "a host that does not answer when the cluster is to be destroyed": { ...absent, ...away },
  "a host that does not answer when the cluster is to be destroyed, and --remove names the member": {
    ...away,
    request: { goal: "absent", remove: ["c"] },
  },
  "--remove names an unknown member when the cluster is to be destroyed": {
    request: { goal: "absent", remove: ["typo"] },
  },
  "a host that refuses the SSH key when the cluster is to be destroyed": {
    ...{ ...absent, hosts: { c: { reach: "unreachable", error: denied } as never } },
  },
  "a member's previous host that refuses the SSH key when the cluster is to be destroyed": {
    ...{ ...absent, spec: { places: [{ ...(members[2] as (typeof members)[number]), name: "old" }] } },
    observation: { hosts: { old: { reach: "unreachable", error: denied } } },
  },
  "a member's previous host that does not answer when the cluster is to be destroyed": {
    ...{ ...absent, spec: { places: [{ ...(members[2] as (typeof members)[number]), name: "old" }] } },
    observation: { hosts: { old: { reach: "unreachable", error: onNone } } },
  },

  "an adopted member's data without a write-ahead log": {
    ...{ members: down, of: { c: { ...lost, data: "foreign", marker: "yes", adopted: { unit: "u", config: "c" } } } },
    hosts: { c: { ...unit("--data-dir=${DIR}").hosts?.["c"], data: { kind: "foreign", found: ["member"] } } },
  },
  "a running, adopted member whose data cannot be read": {
    ...{ of: { c: { data: "unknown", adopted: { unit: "u", config: "c" } } }, ...unit("--data-dir=${DIR}") },
  },
  "a running, adopted member whose data is found": {
    ...{ of: { c: { adopted: { unit: "u", config: "c" } } }, ...unit("--data-dir=${DIR}") },
  },

  "newer binaries that quorate did not install": replacedBy("3.5.35"),
  "newer binaries of different versions that quorate did not install": {
    ...replacedBy("3.5.35"),
    of: { a: { version: "3.5.31" }, b: { version: "3.5.35" }, c: { version: "3.5.31" } },
  },
  "newer binaries that quorate did not install, and the previous version is unknown": {
    ...replacedBy("3.5.35"),
    request: { from: undefined },
  },
  "newer binaries that quorate did not install, during a downgrade": {
    ...replacedBy("3.6.16"),
    facts: { downgrade: "3.5" },
  },
  "the binaries with which the cluster was adopted": replacedBy("3.5.35", "3.5.35"),
  "older binaries that quorate did not install": replacedBy("3.5.16"),
  "binaries of the desired version that quorate did not install": replacedBy("3.5.30", "3.5.16"),
  "members that do not report their version": replacedBy(""),
  "an adopted member that does not report its version, and whose binary is gone": {
    of: { c: { version: "", adopted: { unit: "u", config: "c" } } },
    hosts: { c: runs("/usr/bin/etcd (deleted)") },
  },

  "two members that have each other's addresses": listedAt(1, 0, 2),
  "three members that have each other's addresses": listedAt(1, 2, 0),
  "a member with the old address of another one, which has a new address": listedAt(1, 9, 2),

  "a member that has another name in the file": { ...called("other"), of: { c: { config: "another" } } },
  "a member that has another name in the file, and runs with it": called("other"),
  "a member that has no name in the member list": { ...called(""), of: { c: { config: "another" } } },
  "a member that keeps its name": { ...called("c"), of: { c: { config: "another" } } },

  "a running member whose host has lost an address": { hosts: { c: { addresses: ["127.0.0.1"] } } },
  ...Object.fromEntries(
    [
      { whose: "its own process", pid: 7, machineId: "machine-c", other: 8 },
      { whose: "another member on the same machine", pid: 8, machineId: "machine-b", other: 8 },
      { whose: "another process, whose PID a member on another machine has", pid: 8, machineId: "machine-c", other: 8 },
      { whose: "another process on the same machine", pid: 9, machineId: "machine-b", other: 8 },
    ].map(({ whose, pid, machineId, other }): [string, Situation] => [
      `the port of a member that is to be restarted is used by ${whose}`,
      {
        of: { c: { config: "another" } },
        hosts: {
          b: { service: { ...service, pid: other } as never },
          c: { machineId, listeners: [{ port: 2379, pid, command: "etcd" }] },
        },
      },
    ]),
  ),
};
