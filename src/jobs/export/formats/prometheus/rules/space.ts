/** The size of databases, and alarms. */
import { etcd, perCluster, perMember, rising, when, type AlertRule } from "../rule.ts";

const size = etcd("etcd_mvcc_db_total_size_in_bytes");
const inUse = etcd("etcd_mvcc_db_total_size_in_use_in_bytes");
const quota = etcd("etcd_server_quota_backend_bytes");
const [free, file] = ["quorate_host_disk_free_bytes", "quorate_member_db_size_bytes"];

export const spaceRules: readonly AlertRule[] = [
  {
    ...{ alert: "EtcdDatabaseNearQuota", severity: "critical", minutes: 5 },
    expr: perMember(`${size} / (${quota} > 0) > 0.9`),
    fires: { [size]: 91, [quota]: 100 },
    quiet: [{ [size]: 89 }, { [quota]: 0 }],
    summary: "the database of <member> is above 90 % of its quota",
    runbook:
      "At the quota, etcd rejects writes. Run `quorate compact` and `quorate defrag`. If that frees too little, " +
      "raise `quota-backend-bytes` in the cluster file and run `quorate up`; with `hosts: kubeadm`, in each " +
      "manifest of etcd.",
  },
  {
    ...{ alert: "EtcdDatabaseGrowing", severity: "warning", minutes: 30 },
    // Only above half of the quota: every new member grows fast at first.
    expr: perMember(`predict_linear(${size}[1h], 4 * 3600) > (${quota} > 0) and ${size} > ${quota} / 2`),
    fires: { [size]: rising(2, 600), [quota]: 1000 },
    quiet: [{ [size]: 800 }, { [size]: rising(5) }],
    summary: "the database of <member> will reach its quota within 4 hours at this rate",
    runbook:
      "Run `quorate advise`, which reports missing compaction, and find the client that writes with " +
      "`quorate du --watch 30s`. `quorate compact` makes room for new writes.",
  },
  {
    ...{ alert: "EtcdDatabaseFragmented", severity: "warning", minutes: 60 },
    expr: perMember(`${inUse} / ${size} < 0.5 and ${size} - ${inUse} > 256 * 1024 * 1024`),
    fires: { [size]: 1e9, [inUse]: 4e8 },
    quiet: [{ [inUse]: 6e8 }, { [size]: 1e8, [inUse]: 1e6 }],
    summary: "more than half of the database file of <member> is free",
    runbook: "Run `quorate defrag`.",
  },
  {
    ...{ alert: "QuorateNoSpaceAlarm", severity: "critical", minutes: 1 },
    ...when(perCluster, 'quorate_alarms{kind="NOSPACE"}', "> 0", 1, 0),
    summary: "writes are rejected, since a database has reached its quota",
    runbook: "Run `quorate recover-space`.",
  },
  {
    ...{ alert: "QuorateDiskLow", severity: "warning", minutes: 10 },
    expr: perMember(`${free} < ${file} + 512 * 1024 * 1024`),
    fires: { [free]: 2e9, [file]: 2e9 },
    quiet: [{ [free]: 3e9 }],
    summary: "the disk of <member> has too little room for a copy of its database",
    runbook:
      "Defragmenting and catching up need that room. Run `quorate advise`, and `df -h` on the host; free or add " +
      "space, but remove nothing from the data directory.",
  },
];
