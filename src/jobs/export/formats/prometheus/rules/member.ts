/** The members, as `quorate serve` observes them. */
import { perCluster, perMember, rising, when, type AlertRule } from "../rule.ts";

const restarts = "quorate_member_restarts_total";

export const memberRules: readonly AlertRule[] = [
  {
    ...{ alert: "QuorateQuorumLost", severity: "critical", minutes: 1 },
    ...when(perCluster, 'quorate_health{state="down"}', "== 1", 1, 0),
    summary: "no member commits a proposal",
    runbook:
      "Run `quorate status`, bring the hosts back, and run `quorate up`. Only if a majority is lost for good, run " +
      "`quorate recover`.",
  },
  {
    ...{ alert: "QuorateNoSpareMember", severity: "critical", minutes: 5 },
    expr: perCluster("quorate_quorum_margin == 0 and quorate_voters > 2"),
    fires: { quorate_quorum_margin: 0, quorate_voters: 3 },
    quiet: [{ quorate_quorum_margin: 1 }, { quorate_voters: 1 }],
    summary: "one more failure ends the quorum",
    runbook:
      "Restart nothing that still runs. Run `quorate status`, and `quorate up` to bring the missing members back.",
  },
  {
    ...{ alert: "QuorateMemberUnhealthy", severity: "warning", minutes: 3 },
    ...when(perMember, "quorate_member_healthy", "== 0", 0, 1),
    summary: "<member> is not healthy",
    runbook: "Run `quorate status`, which begins with the cause and the next step.",
  },
  {
    ...{ alert: "QuorateMemberLagging", severity: "warning", minutes: 10 },
    ...when(perMember, "quorate_member_lag_entries", "> 5000", 6000, 4000),
    summary: "<member> is more than 5000 entries behind",
    runbook:
      "Run `quorate logs <member>`, and check its disk and network. If it does not catch up, run `quorate restart " +
      "<member>`.",
  },
  {
    ...{ alert: "QuorateLearnerStuck", severity: "warning", minutes: 1 },
    ...when(perMember, "quorate_member_learner_age_seconds", "> 3600", 4000, 3000),
    summary: "<member> has been a learner for more than an hour",
    runbook: "It does not vote. Run `quorate up`, which promotes it or reports why it cannot.",
  },
  {
    ...{ alert: "QuorateMemberRestarting", severity: "warning", minutes: 1 },
    expr: perMember(`increase(${restarts}[1h]) > 2.5`),
    fires: { [restarts]: rising(0.5) },
    quiet: [{ [restarts]: "7+0x9 8+0x80" }],
    summary: "systemd restarted <member> at least 3 times within an hour",
    runbook:
      "Run `quorate logs <member>`. If the log ends without an error, `journalctl -k` on the host shows whether " +
      "memory ran out.",
  },
  {
    ...{ alert: "QuorateVersionKnownBad", severity: "warning", minutes: 60 },
    ...when(perCluster, 'quorate_member_version_known_bad{level="refused"}', "== 1", 1, 0),
    summary: "a member runs a version of etcd with a serious known fault",
    runbook:
      "Run `quorate advise` for the fault and its source, and then `quorate upgrade --to VERSION`; with " +
      "`hosts: kubeadm`, `kubeadm upgrade` instead.",
  },
];
