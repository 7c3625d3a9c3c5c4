/** Slow disks, networks and requests, by etcd's own metrics. */
import { etcd, perMember, rising, slowerThan, type AlertRule } from "../rule.ts";

const proposals = "etcd_server_proposals_failed_total";
/** Maintenance is slow by its nature, and so is the check of a password. */
const ordinary = 'grpc_type="unary",grpc_method!~"Defragment|Compact|Hash|HashKV|MoveLeader|Authenticate"';

/** For the 99th percentile of the syncs of the log. */
export const syncLimitSeconds = { warning: 0.5, critical: 1 } as const;

export const speedRules: readonly AlertRule[] = [
  {
    ...{ alert: "EtcdLogSyncSlow", severity: "warning", minutes: 10 },
    ...slowerThan(syncLimitSeconds.warning, "etcd_disk_wal_fsync_duration_seconds"),
    summary: "<member> needs more than 0.5 s for 1 % of the syncs of its log",
    runbook:
      "Writes wait for these syncs. Run `iostat -x 1` on the host, and move other work off the disk. To move the " +
      "member, give it another host in the cluster file and run `quorate up`; with `hosts: kubeadm`, join another " +
      "node.",
  },
  {
    ...{ alert: "EtcdLogSyncVerySlow", severity: "critical", minutes: 10 },
    ...slowerThan(syncLimitSeconds.critical, "etcd_disk_wal_fsync_duration_seconds"),
    summary: "<member> needs more than 1 s for 1 % of the syncs of its log",
    runbook:
      "Such a member causes elections. If `quorate status` shows it as the leader, `quorate restart <member>` " +
      "transfers leadership. Then check its disk with `dmesg` and `iostat -x 1`.",
  },
  {
    ...{ alert: "EtcdCommitSlow", severity: "warning", minutes: 10 },
    ...slowerThan(0.25, "etcd_disk_backend_commit_duration_seconds"),
    summary: "<member> needs more than 0.25 s for 1 % of the commits to its database",
    runbook:
      "Run `iostat -x 1` on the host. If `quorate status` shows a large file with little in use, run `quorate " +
      "defrag`.",
  },
  {
    ...{ alert: "EtcdPeersSlow", severity: "warning", minutes: 10 },
    ...slowerThan(0.15, "etcd_network_peer_round_trip_time_seconds"),
    summary: "1 % of the round trips from <member> to its peers take more than 0.15 s",
    runbook:
      "Run `ping` between the hosts, and `quorate advise`. A host without idle processors looks the same as a " +
      "slow network.",
  },
  {
    ...{ alert: "EtcdRequestsSlow", severity: "warning", minutes: 10 },
    ...slowerThan(0.15, "grpc_server_handling_seconds", ordinary),
    summary: "1 % of the requests to <member> take more than 0.15 s",
    runbook:
      "Run `quorate logs <member>`: etcd logs slow requests with their keys. This rule needs `metrics: extensive` " +
      "in `etcd.settings`; with `hosts: kubeadm`, `--metrics=extensive` in each manifest of etcd.",
  },
  {
    ...{ alert: "EtcdProposalsFailing", severity: "warning", minutes: 15 },
    expr: perMember(`rate(${etcd(proposals)}[5m]) > 1`),
    fires: { [proposals]: rising(120) },
    quiet: [{ [proposals]: rising(30) }, { [proposals]: "0+0x27 9000+0x62" }],
    summary: "proposals of <member> keep failing",
    runbook: "A single election does not last this long. Run `quorate health` and `quorate logs <member>`.",
  },
];
