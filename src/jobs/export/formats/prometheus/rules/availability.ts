/** Whether the cluster serves, by etcd's own metrics. These rules work without `quorate serve`. */
import { etcd, perMember, rising, when, type AlertRule } from "../rule.ts";

const changes = "etcd_server_leader_changes_seen_total";
const handled = "grpc_server_handled_total";
const serverFaults = 'grpc_code=~"Unknown|Internal|Unavailable|DataLoss|DeadlineExceeded|ResourceExhausted"';
/** Streams are left out: a watch that its client ends is counted as Unavailable. */
const requests = (more = ""): string =>
  `sum by (cluster, member) (rate(${etcd(handled, `grpc_type="unary"${more}`)}[5m]))`;
const ended = (code: string, type = "unary"): string => `${handled}{grpc_type="${type}",grpc_code="${code}"}`;

export const availabilityRules: readonly AlertRule[] = [
  {
    ...{ alert: "EtcdMemberDown", severity: "warning", minutes: 3 },
    expr: perMember(`${etcd("up")} == 0`),
    fires: { up: 0 },
    quiet: [{ up: 1 }, { up: "1+0x18 0+0x1 1+0x69" }],
    summary: "Prometheus cannot scrape <member>",
    runbook:
      "Run `quorate status` and `quorate logs <member>`; `quorate up` starts a stopped member. If the member is " +
      "healthy or was removed, the targets or the certificate of Prometheus are out of date: run `quorate export " +
      "prometheus`, and reload Prometheus.",
  },
  {
    ...{ alert: "EtcdTooFewMembers", severity: "critical", minutes: 1 },
    expr: `avg by (cluster) (${etcd("up")}) <= 0.5`,
    fires: { up: 0, 'up{member="b"}': 1 },
    quiet: [{ 'up{member="c"}': 1 }],
    summary: "no majority of the members can be scraped",
    runbook:
      "Run `quorate health`. If it fails too, bring the hosts back and run `quorate up`. Only if a majority is " +
      "lost for good, run `quorate recover`.",
  },
  {
    ...{ alert: "EtcdNoLeader", severity: "critical", minutes: 1 },
    ...when(perMember, etcd("etcd_server_has_leader"), "== 0", 0, 1),
    summary: "<member> knows no leader",
    runbook:
      "The member serves no writes. Run `quorate status`. If the others have a leader, check the network to the " +
      "peer port of <member>; otherwise start the missing members with `quorate up`.",
  },
  {
    ...{ alert: "EtcdLeaderUnstable", severity: "warning", minutes: 5 },
    // The minimum, since a member also counts a change at each of its own starts.
    expr: `min by (cluster) (increase(${etcd(changes)}[15m])) > 4`,
    fires: { [changes]: rising(0.5) },
    quiet: [{ [changes]: rising(0.2) }, { [`${changes}{member="b"}`]: 1 }],
    summary: "the leader changed more than 4 times in 15 minutes",
    runbook:
      "Run `quorate log` to rule out maintenance, and `quorate advise`. Slow disks or an `election-timeout` that " +
      "is too short for the network cause elections.",
  },
  {
    ...{ alert: "EtcdRequestsFailing", severity: "critical", minutes: 10 },
    expr: `(${requests(`,${serverFaults}`)} > 0.1) / ${requests()} > 0.05`,
    fires: { [ended("Unavailable")]: rising(60), [ended("OK")]: rising(600) },
    quiet: [
      { [ended("OK")]: rising(6000) },
      { [ended("Unavailable")]: 0, [ended("Unavailable", "bidi_stream")]: rising(600) },
      { [ended("Unavailable")]: rising(1), [ended("OK")]: rising(1) },
    ],
    summary: "more than 5 % of the requests to <member> fail",
    runbook: "Run `quorate status` for alarms and the leader, and `quorate logs <member>`.",
  },
];
