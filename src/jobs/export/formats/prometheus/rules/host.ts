/** Hosts, certificates and drift. */
import { expiryLimits, type ExpiryLimit } from "../../../../certs/expiry-limits.ts";
import { perCluster, perMember, when, type AlertRule } from "../rule.ts";

const start = "quorate_certificate_start_timestamp_seconds";
const end = "quorate_certificate_expiry_timestamp_seconds";
const day = 86_400;
const skew = "quorate_host_clock_skew_seconds";

const expiring = ({ daysLeft: days, shareLeft: share }: ExpiryLimit): string =>
  `min by (cluster, use) (${end} - time() < ${days} * ${day} and ${end} - time() < ${share} * (${end} - ${start}))`;

export const hostRules: readonly AlertRule[] = [
  {
    ...{ alert: "QuorateCertificateExpiring", severity: "warning", minutes: 10 },
    expr: expiring(expiryLimits.warning),
    fires: { [start]: -300 * day, [end]: 29 * day },
    quiet: [{ [end]: 31 * day }, { [start]: 0 }],
    summary: 'the certificate "<use>" expires within 30 days',
    runbook:
      "Run `quorate certs`. Then run `quorate certs renew` for a member, `quorate certs issue NAME` for a client, " +
      "`quorate export prometheus` for Prometheus, or `quorate certs rotate-ca` for the CA. " +
      "With `hosts: kubeadm`, run `kubeadm certs renew all` on each node instead.",
  },
  {
    ...{ alert: "QuorateCertificateAboutToExpire", severity: "critical", minutes: 1 },
    expr: expiring(expiryLimits.critical),
    fires: { [start]: -300 * day, [end]: 6 * day },
    quiet: [{ [end]: 8 * day }, { [start]: 0 }],
    summary: 'the certificate "<use>" expires within 7 days, or has expired',
    runbook:
      "No connection can be made with an expired certificate. Run `quorate certs renew` now; for a client or the " +
      "CA, and with `hosts: kubeadm`, see QuorateCertificateExpiring.",
  },
  {
    ...{ alert: "QuoratePlanOverdue", severity: "warning", minutes: 5 },
    ...when(perCluster, "quorate_plan_overdue", "== 1", 1, 0),
    summary: "the cluster has differed from its file for too long",
    runbook: "Run `quorate plan`. Apply it with `quorate up`, or correct the cluster file.",
  },
  {
    ...{ alert: "QuorateHostUnreachable", severity: "warning", minutes: 15 },
    ...when(perMember, "quorate_host_reachable", "== 0", 0, 1),
    summary: "the host of <member> cannot be reached",
    runbook:
      "The member may still serve, but cannot be maintained. Run `quorate status` as the user of `quorate serve`; " +
      "it prints why SSH fails.",
  },
  {
    alert: "QuorateApiServerNotReady",
    severity: "warning",
    minutes: 5,
    ...when(perMember, "quorate_member_api_server_ready", "== 0", 0, 1),
    summary: "the API server on the node of <member> is not ready",
    runbook: "Only with `hosts: kubeadm`. Run `quorate status`, which names the cause and the next step.",
  },
  {
    ...{ alert: "QuorateClockSkew", severity: "warning", minutes: 15 },
    expr: perMember(`abs(${skew}) > 1`),
    fires: { [skew]: -2 },
    quiet: [{ [skew]: 0.5 }],
    summary: "the clock of <member> differs from quorate's by more than 1 s",
    runbook:
      "Run `timedatectl` on the host and on the machine of `quorate serve`, and `timedatectl set-ntp true` where " +
      "the clock is not synchronized.",
  },
];
