/** Reads a member's peer connections from its metrics, which its client port serves to any client certificate. */
import type { PeerLink } from "./cluster.ts";

/**
 * Reads the gauge etcd_network_active_peers and the counter etcd_network_disconnected_peers_total
 * (rafthttp/peer_status.go), which exist since 3.4. A peer becomes active when either side has dialled the other
 * (rafthttp/stream.go), and inactive when a dial, a read or a write fails. So until this member's own dial has had time
 * to fail, an active peer does not prove that this member can reach it.
 * @param text metrics in Prometheus' text format
 */
export function linksIn(text: string): PeerLink[] {
  const disconnects = new Map(
    readings(text, "etcd_network_disconnected_peers_total").map(({ to, value }) => [to, value]),
  );
  return readings(text, "etcd_network_active_peers").map(({ from, to, value }) => ({
    from,
    to,
    active: value >= 1,
    disconnects: disconnects.get(to) ?? 0,
  }));
}

function readings(text: string, metric: string): { from: string; to: string; value: number }[] {
  return [...text.matchAll(new RegExp(`^${metric}\\{([^}]*)\\} ([0-9.e+]+)$`, "gm"))].map(([, labels = "", value]) => ({
    from: /Local="([0-9a-f]+)"/.exec(labels)?.[1] ?? "",
    to: /Remote="([0-9a-f]+)"/.exec(labels)?.[1] ?? "",
    value: Number(value),
  }));
}
