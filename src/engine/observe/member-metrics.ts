/** What the members' metrics add to their statuses. Pure. */
import type { MemberMetrics, MemberStatus } from "../../adapters/etcd/cluster.ts";
import { hazardNamed } from "../../base/versions/hazards.ts";
import { within } from "../../base/versions/versions.ts";

/** The ID of the member whose metrics these are; undefined for versions that do not say it, and for a proxy. */
export function reporterOf({ values }: MemberMetrics): string | undefined {
  for (const series of values.keys()) {
    const id = /^etcd_server_id\{server_id="(\w+)"\}$/.exec(series)?.[1];
    if (id !== undefined) return id;
  }
  return undefined;
}

export const misreportsQuota = ({ version }: Pick<MemberStatus, "version">): boolean =>
  within(version, hazardNamed("quota-misreported").running ?? []);

/**
 * The status with the quota and the size in use from the member's own metrics. What is not reported is 0n.
 * @param read what its URL answered, which behind a balancer includes the metrics of others
 */
export function withMetrics(status: MemberStatus, read: readonly MemberMetrics[]): MemberStatus {
  const own = read.find((metrics) => (reporterOf(metrics) ?? status.memberId) === status.memberId);
  return {
    ...status,
    dbSizeQuota: own?.quotaBytes ?? (misreportsQuota(status) ? 0n : status.dbSizeQuota),
    dbSizeInUse: status.dbSizeInUse === 0n ? (own?.dbSizeInUse ?? 0n) : status.dbSizeInUse,
  };
}

/**
 * Whether other members have a connection to this one; undefined when no metrics tell. A member without a leader may
 * itself be the one that is cut off, so its missing connections do not count.
 */
export function isConnectedPeer(id: string, all: readonly MemberMetrics[]): boolean | undefined {
  const reports = all.flatMap(({ values }) => {
    const peers = [...values].filter(([series]) => series.startsWith("etcd_network_active_peers{"));
    const isReporter = peers.some(([series]) => series.includes(`Local="${id}"`));
    // A peer that has never been connected has no sample.
    const isActive = peers.some(([series, value]) => value >= 1 && (isReporter || series.includes(`Remote="${id}"`)));
    if (isActive) return [true];
    return peers.length > 0 && values.get("etcd_server_has_leader") === 1 ? [false] : [];
  });
  return reports.length === 0 ? undefined : reports.includes(true);
}
