/** Metrics from the hosts, and from their comparison with the cluster file. */
import { age, labelled, ofCluster, ofMember, seconds, whileFresh, type Metric } from "./metric.ts";

const ofCertificate = (name: string, help: string, field: "notBefore" | "notAfter"): Metric =>
  labelled(name, help, ({ certificates }) =>
    certificates?.map((one) => [{ use: one.use, serial: one.serial }, one.revoked ? undefined : seconds(one[field])]),
  );

export const hostMetrics = [
  // Certificates expire whether they can be observed or not.
  ofCertificate("certificate_expiry_timestamp_seconds", "When the certificate expires.", "notAfter"),
  ofCertificate("certificate_start_timestamp_seconds", "When the certificate became valid.", "notBefore"),
  ...whileFresh("hosts", [
    ofCluster("drifted", "Whether the cluster differs from its file.", ({ drift }) => drift?.drifted),
    ofCluster("plan_steps", "Steps that `quorate up` would perform now.", ({ drift }) => drift?.steps),
    ofCluster("plan_pending_seconds", "Time for which the cluster has differed from its file.", ({ drift }, now) =>
      drift?.drifted === false ? 0 : age(drift?.pendingSince, now),
    ),
    ofCluster("plan_overdue", "Whether that is longer than `plan-overdue` allows.", ({ drift }) => drift?.overdue),
    ofMember("host_reachable", "Whether the member's host answers.", ({ host }) => host?.reachable),
    labelled("host_info", "Architecture and version of systemd.", ({ members }) =>
      members.map(({ name, host }) => [
        { member: name, arch: host?.arch ?? "", systemd: String(host?.systemd ?? "") },
        host?.reachable === true ? 1 : undefined,
      ]),
    ),
    ofMember("host_memory_bytes", "Memory of the host.", ({ host }) => host?.memoryBytes),
    ofMember("host_disk_free_bytes", "Free space on the disk with the data.", ({ host }) => host?.diskFreeBytes),
    ofMember("host_clock_skew_seconds", "The host's clock minus quorate's.", ({ host }) => seconds(host?.clockSkewMs)),
    ofMember(
      "member_running",
      "Whether its unit or process runs.",
      ({ host }) => host?.unit && host.unit === "running",
    ),
    ofMember("member_enabled", "Whether its unit is enabled.", ({ host }) => host?.enabled),
    ofMember("member_restarts_total", "Automatic restarts, as systemd counts them.", ({ host }) => host?.restarts),
  ]),
];
