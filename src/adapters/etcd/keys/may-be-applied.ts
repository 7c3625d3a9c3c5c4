/** Whether a failed write may have been applied. */
import type { EtcdError } from "../cluster.js";
import { etcdErrorName } from "./error-names.js";
import { grpcStatus } from "../transport/status.js";

/** With these statuses, etcd refuses a request before it writes anything. */
const refusals: ReadonlySet<number> = new Set([
  grpcStatus.INVALID_ARGUMENT,
  grpcStatus.NOT_FOUND,
  grpcStatus.PERMISSION_DENIED,
  grpcStatus.FAILED_PRECONDITION,
  grpcStatus.OUT_OF_RANGE,
  grpcStatus.UNIMPLEMENTED,
  grpcStatus.UNAUTHENTICATED,
]);

/**
 * False only when the write was certainly not applied. It is uncertain after a timeout, a lost connection or a change
 * of leader. It is also uncertain after NoSpace, because the first member that exceeds the quota returns this error
 * after it has applied the write (server/etcdserver/apply, quotaApplierV3).
 */
export function mayBeApplied(error: EtcdError): boolean {
  if (!error.sent || etcdErrorName(error) === "TooManyRequests") return false;
  return error.status === undefined || !refusals.has(error.status);
}
