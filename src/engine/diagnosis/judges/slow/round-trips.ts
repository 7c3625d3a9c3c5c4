import type { MemberEvidence } from "../../evidence/cluster-evidence.ts";
import { histogramSinceStart, meanOf } from "../metrics.ts";

/**
 * The mean of a member's probes of its peers, since its start. It is too low during the first minutes, since etcd's
 * smoothing begins at zero, and it follows a change only slowly.
 */
export function roundTripMs({ metrics }: MemberEvidence): number | undefined {
  const mean = meanOf(histogramSinceStart(metrics, "etcd_network_peer_round_trip_time_seconds"));
  return mean === undefined ? undefined : 1000 * mean;
}
