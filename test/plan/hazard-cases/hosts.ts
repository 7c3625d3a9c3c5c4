import { QuorateError } from "../../../src/base/errors/errors.ts";
import { sampleSpec } from "../../fake/sample-spec.ts";
import { fullDisk, noExec, type Situation } from "../observed.ts";

const noList = { listed: "unknown", listedPeerUrl: "" } as const;
const noHost = (details: object = {}): Situation["hosts"] => ({
  c: { reach: "unreachable", error: new QuorateError("E_HOST_UNREACHABLE", "c: no answer", details) } as never,
});
const down = { members: "level (leads); level; stopped" } as const;
const fresh = {
  members: "stopped; stopped; stopped",
  facts: { formed: "no" },
  of: { all: { ...noList, data: "absent", marker: "no" } },
} as const;
const here = sampleSpec({ wal: true });

/** Machines, their disks and ports, and other programs on them. */
export const hostHazards: Readonly<Record<string, Situation>> = {
  "no problem": {},
  "a host that does not answer": { ...down, hosts: noHost() },
  "a host with another host key": { ...down, hosts: noHost({ expected: "one key", found: "another" }) },
  "a host that does not answer when the cluster is to be stopped": {
    ...down,
    hosts: noHost(),
    request: { goal: "stopped" },
  },
  "one of three new hosts does not answer": { ...fresh, hosts: noHost() },
  "two of three new hosts do not answer": { ...fresh, hosts: { ...noHost(), b: noHost()?.["c"] ?? {} } },
  "two of three hosts of a cluster do not answer": { hosts: { ...noHost(), b: noHost()?.["c"] ?? {} } },
  "little memory where a member is to start": { ...down, hosts: { c: { memoryTotal: 2 ** 29 - 1 } } },
  "just enough memory": { ...down, hosts: { c: { memoryTotal: 2 ** 29 } } },
  "systemd is just new enough": { ...down, hosts: { c: { systemd: 239 } } },
  "clocks that differ by the tolerance": { ...fresh, hosts: { b: { clockSkew: 3_000 }, c: { clockSkew: -3_000 } } },
  "clocks that differ by more than the tolerance": {
    ...fresh,
    hosts: { b: { clockSkew: 3_001 }, c: { clockSkew: -3_001 } },
  },
  "a clock that could not be read": { ...fresh, hosts: { b: { clockSkew: undefined } } },
  "two hosts with the machine ID of one image": {
    ...{ ...fresh, hosts: { b: { machineId: "one 7" }, c: { machineId: "one 8" } } },
  },
  "two hosts without a machine ID": { ...fresh, hosts: { b: { machineId: "" }, c: { machineId: "" } } },
  "members that are processes on one machine": {
    ...{
      hosts: { b: { machineId: "one" }, c: { machineId: "one" } },
      spec: {
        service: { ...here.service, kind: "process" },
        members: sampleSpec().members.map((member) => ({ ...member, host: { kind: "local" } })),
      },
    },
  },
  "no openssl where keys are generated on the hosts": {
    ...{ ...down, hosts: { c: { openssl: false } }, spec: { tls: sampleSpec({ keysOn: "host" }).tls } },
  },
  "no openssl where it is not needed": { ...down, hosts: { c: { openssl: false } } },
  "neither root nor systemd where members are plain processes": {
    ...{
      ...down,
      hosts: { c: { root: false, systemd: undefined } },
      spec: { service: { ...here.service, kind: "process" } },
    },
  },
  "a full disk for the log": {
    ...{ ...down, spec: { members: here.members }, hosts: { c: { disks: { "/var/lib/etcd-wal": fullDisk } } } },
  },
  "disks with just enough free space": {
    ...down,
    hosts: {
      c: {
        disks: {
          "/var/lib/etcd": { ...fullDisk, freeBytes: 2 ** 29 },
          "/opt/etcd": { ...fullDisk, freeBytes: 300 * 2 ** 20 },
          "/etc/systemd/system": fullDisk,
        },
      },
    },
  },
  "a wildcard address, an unknown metrics address, and an IPv6 address": {
    ...down,
    spec: {
      members: sampleSpec().members.map((member) => ({
        ...member,
        client: { ...member.client, listen: ["https://0.0.0.0:2379", "https://[::]:2379"] },
        metrics: ["http://10.1.1.1:2381", "http://[::1]:2381"],
      })),
    },
    hosts: { c: { addresses: ["10.64.3.9", "::1"] } },
  },
  "data that was moved aside when the cluster is to be destroyed": {
    ...{ request: { goal: "absent" }, hosts: { a: { moved: ["/var/lib/etcd.aside-1"] } } },
  },
  "binaries that other programs use when the cluster is to be destroyed": {
    request: { goal: "absent" },
    hosts: {
      a: { releases: { "3.6.14": "0", "3.5.30": "0" }, binaryUsers: [{ unit: "/etc/systemd/system/k3s.service" }] },
    },
  },
  "a host that does not answer when the cluster is to be destroyed": {
    request: { goal: "absent" },
    ...down,
    hosts: noHost(),
  },
  "binaries that no other program uses when the cluster is to be destroyed": {
    ...{ request: { goal: "absent" }, hosts: { a: { releases: { "3.5.30": "0" } } } },
  },
  "an etcd that quorate did not start": { of: { b: { config: "" } } },
  "an etcd that quorate did not start on a host that is unreachable now": {
    of: { b: { config: "", reachable: "no" } },
  },
  "an invalid value and an unknown flag": {
    spec: {
      etcd: { ...here.etcd, settings: { "experimental-enable-lease-checkpoint": "maybe", "no-such-flag": "1" } },
    },
  },
  "ports that other processes use": {
    ...down,
    hosts: {
      c: {
        listeners: [
          { port: 2379, pid: 8, command: "consul" },
          { port: 2380, pid: undefined, command: undefined },
        ],
      },
    },
  },
  "disks mounted with noexec that hold no binaries": {
    ...{ ...down, spec: { members: here.members } },
    hosts: {
      c: {
        disks: {
          "/var/lib/etcd": noExec,
          "/var/lib/etcd-wal": noExec,
          "/etc/systemd/system": noExec,
        },
      },
    },
  },
  "folders that are symbolic links": {
    ...down,
    hosts: {
      c: {
        stats: {
          "/var/lib/etcd": { kind: "link", target: "/data" },
          "/opt/etcd": { kind: "link" },
          "/etc/etcd": { kind: "folder" },
        } as never,
      },
    },
  },
  "an adopted member that is to be restarted, without drop-ins": {
    ...{ change: "settings", of: { b: { adopted: { unit: "0", config: "0" } } } },
  },
};
