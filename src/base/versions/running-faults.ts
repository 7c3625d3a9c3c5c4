/** Known faults of etcd that show while a cluster just runs. */
import type { Hazard } from "./known-hazards.ts";

type Fault = Pick<Hazard, "id" | "text" | "source" | "minor" | "breaksRoles"> & {
  readonly running: NonNullable<Hazard["running"]>;
  readonly next?: string;
};

const upgrade = "move to the newest patch of that minor version";

const known: readonly Fault[] = [
  {
    id: "stale-reads",
    running: [
      { from: "3.4.20", below: "3.4.42" },
      { from: "3.5.0", below: "3.5.28" },
      { from: "3.6.0", below: "3.6.9" },
    ],
    text: "after its process was paused, a member can answer a linearizable read with old data",
    source: "etcd-io/etcd#20418, #21417, #21421, #21423",
  },
  {
    id: "auth-bypass",
    running: [{ below: "3.4.42" }, { from: "3.5.0", below: "3.5.28" }, { from: "3.6.0", below: "3.6.9" }],
    text: "several requests are answered without authentication, and nested transactions bypass roles",
    source: "CVE-2026-33413, CVE-2026-33343",
  },
  {
    id: "nested-put-bypass",
    running: [{ below: "3.4.44" }, { from: "3.5.0", below: "3.5.30" }, { from: "3.6.0", below: "3.6.11" }],
    text: "a put inside a transaction can read keys that the user has no role for",
    source: "CVE-2026-44283; etcd-io/etcd#21681, #21682, #21683",
  },
  {
    id: "watch-too-wide",
    running: [{ below: "3.5.33" }, { from: "3.6.0", below: "3.6.14" }, { from: "3.7.0", below: "3.7.1" }],
    text: "a user who may read one key can also watch all keys after it",
    source: "GHSA-xg4h-6gfc-h4m8",
    breaksRoles: true,
  },
  {
    id: "alarm-drops-roles",
    running: [{ below: "3.5.36" }],
    text: "once an alarm such as NOSPACE is raised, any client can delete any key, and read it by that",
    source: "etcd-io/etcd#22386",
    breaksRoles: true,
  },
  {
    id: "read-too-wide",
    // 3.7.5 has the same patch, but 3.7's decoder of requests never yields the empty range end that the fault needs.
    running: [{ below: "3.5.37" }, { from: "3.6.0", below: "3.6.18" }],
    text: "a user who may read one key can also read all keys after it",
    source: "etcd-io/etcd#23026",
    breaksRoles: true,
  },
  {
    id: "handshake-stall",
    running: [{ below: "3.5.33" }, { from: "3.6.0", below: "3.6.14" }, { from: "3.7.0", below: "3.7.1" }],
    text: "an idle client connection can keep others from connecting over TLS",
    source: "GHSA-6vch-q96h-7gc3",
  },
  {
    id: "crl-bypass",
    running: [
      { from: "3.4.25", below: "3.5.0" },
      { from: "3.5.8", below: "3.5.32" },
      { from: "3.6.0", below: "3.6.13" },
    ],
    text: "with listen-client-http-urls set, revoked certificates are accepted on the gRPC port",
    source: "GHSA-3wh4-j44w-pg92",
    next: `${upgrade}, or leave listen-client-http-urls out`,
  },
  {
    id: "alarm-list-then-crash",
    running: [{ from: "3.5.3", below: "3.5.5" }],
    text: "while alarms are listed, as quorate does, and nothing is written, a crash can leave a member unable to start",
    source: "etcd-io/etcd#14382, #14429, #21636",
  },
  {
    id: "roles-lost-on-join",
    running: [
      { from: "3.4.20", below: "3.4.22" },
      { from: "3.5.5", below: "3.5.6" },
    ],
    text: "with auth on, a new member that gets a snapshot from the leader can reject users' writes that the others apply",
    source: "etcd-io/etcd#14571, #14648, #14649",
  },
  {
    id: "false-corrupt-alarm",
    running: [{ from: "3.5.5", below: "3.5.10" }],
    text:
      "with the compact hash check, which quorate enables by default, a restart during a compaction can raise the alarm" +
      " CORRUPT although the data is sound",
    source: "etcd-io/etcd#15919, #15985",
  },
  {
    id: "quota-misreported",
    running: [{ from: "3.6.0", below: "3.6.6" }],
    text: "the quota in a member's status is not the one that it applies",
    source: "etcd-io/etcd#20790",
    minor: true,
  },
  {
    id: "defragment-unsynced",
    running: [{ below: "3.5.37" }, { from: "3.6.0", below: "3.6.18" }, { from: "3.7.0", below: "3.7.5" }],
    text: "a power loss soon after defragmentation can bring back a member's earlier database, without the later writes",
    source: "etcd 3.5.37, 3.6.18 and 3.7.5, backend/backend.go",
    minor: true,
  },
  {
    id: "snapshot-unsynced",
    running: [{ below: "3.5.35" }, { from: "3.6.0", below: "3.6.15" }, { from: "3.7.0", below: "3.7.2" }],
    text: "a power loss soon after a member got a snapshot from the leader can lose that file, which its log relies on",
    source: "etcd 3.5.35, 3.6.15 and 3.7.2, api/snap/db.go",
    minor: true,
  },
];

export const runningFaults: readonly Hazard[] = known.map(({ next = upgrade, ...fault }) => ({
  ...fault,
  next,
  triggers: ["run"],
  severity: "warn",
}));
