import type { MemberStatus } from "../../adapters/etcd/cluster.js";
import { specBehind, type Connection } from "../../cluster-file/connection.js";
import { quotaOf } from "./database.js";

/**
 * A member's quota in bytes; undefined when it has none, or it is unknown. Without a cluster file the settings are
 * unknown, so only a quota that the member reports counts, and never etcd's default.
 */
export function knownQuota(connection: Connection, status: Pick<MemberStatus, "dbSizeQuota">): bigint | undefined {
  const spec = specBehind(connection);
  if (spec !== undefined) return quotaOf(spec, status);
  return status.dbSizeQuota > 0n ? status.dbSizeQuota : undefined;
}
