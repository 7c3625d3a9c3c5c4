/**
 * Names of etcd's errors, as in its Go client (api/v3rpc/rpctypes/error.go). Errors can be identified only by their
 * description: several share a status code, and some codes changed between 3.5 and 3.6. The complete description must
 * match, as in etcd's own client.
 */
import type { EtcdError } from "../cluster.ts";

const descriptions = {
  "key is not provided": "EmptyKey",
  "too many operations in txn request": "TooManyOps",
  "duplicate key given in txn request": "DuplicateKey",
  "mvcc: required revision has been compacted": "Compacted",
  "mvcc: required revision is a future revision": "FutureRev",
  "mvcc: database space exceeded": "NoSpace",
  "requested lease not found": "LeaseNotFound",
  "lease already exists": "LeaseExist",
  "too large lease TTL": "LeaseTTLTooLarge",
  "member ID already exist": "MemberExist",
  "Peer URLs already exists": "PeerURLExist",
  "re-configuration failed due to not enough started members": "MemberNotEnoughStarted",
  "given member URLs are invalid": "MemberBadURLs",
  "member not found": "MemberNotFound",
  "can only promote a learner member": "MemberNotLearner",
  "can only promote a learner member which is in sync with leader": "LearnerNotReady",
  "too many learner members in cluster": "TooManyLearners",
  "cluster ID mismatch": "ClusterIDMismatch",
  "request is too large": "RequestTooLarge",
  "too many requests": "TooManyRequests",
  "root user does not exist": "RootUserNotExist",
  "root user does not have root role": "RootRoleNotExist",
  "user name is empty": "UserEmpty",
  "user name already exists": "UserAlreadyExist",
  "user name not found": "UserNotFound",
  "role name already exists": "RoleAlreadyExist",
  "role name not found": "RoleNotFound",
  "authentication failed, invalid user ID or password": "AuthFailed",
  "permission denied": "PermissionDenied",
  "role is not granted to the user": "RoleNotGranted",
  "permission is not granted to the role": "PermissionNotGranted",
  "authentication is not enabled": "AuthNotEnabled",
  "invalid auth token": "InvalidAuthToken",
  "revision of auth store is old": "AuthOldRevision",
  "no leader": "NoLeader",
  "not leader": "NotLeader",
  "leader changed": "LeaderChanged",
  "not capable": "NotCapable",
  "server stopped": "Stopped",
  "request timed out": "Timeout",
  "request timed out, possibly due to previous leader failure": "TimeoutDueToLeaderFail",
  "request timed out, possibly due to connection lost": "TimeoutDueToConnectionLost",
  "request timed out, waiting for the applied index took too long": "TimeoutWaitAppliedIndex",
  "unhealthy cluster": "Unhealthy",
  "corrupt cluster": "Corrupt",
  "rpc not supported for learner": "NotSupportedForLearner",
  "bad leader transferee": "BadLeaderTransferee",
  "wrong downgrade target version format": "WrongDowngradeVersionFormat",
  "invalid downgrade target version": "InvalidDowngradeTargetVersion",
  "cluster version not found during downgrade": "ClusterVersionUnavailable",
  "cluster has a downgrade job in progress": "DowngradeInProcess",
  "no inflight downgrade job": "NoInflightDowngrade",
} as const;

export type EtcdErrorName = (typeof descriptions)[keyof typeof descriptions];

const names: ReadonlyMap<string, EtcdErrorName> = new Map(
  Object.entries(descriptions).map(([description, name]) => [`etcdserver: ${description}`, name]),
);

/** The name of an error that etcd returned; undefined for all other errors. */
export function etcdErrorName(error: EtcdError): EtcdErrorName | undefined {
  return error.status === undefined ? undefined : names.get(error.message);
}

/** Whether a request or its answer exceeded a limit of etcd, or of gRPC (RESOURCE_EXHAUSTED without a name). */
export function isTooLarge(error: EtcdError): boolean {
  const name = etcdErrorName(error);
  return name === undefined ? error.status === 8 : name === "TooManyOps" || name === "RequestTooLarge";
}

/** Why etcd denies access to a client that it has answered. */
export type Refusal = "login-missing" | "login-refused" | "permission-denied";

/** Up to 3.4, some calls pass on the errors of the package auth as they are, with the status UNKNOWN. */
const staleToken = /^(etcdserver|auth): (invalid auth token|revision (of auth store|in header) is old)$/;

const refusals: readonly (readonly [RegExp, Refusal])[] = [
  [/\b(etcdserver|auth): user name is empty$/, "login-missing"],
  [/\b(etcdserver|auth): (authentication failed, .*|user (name )?not found|invalid auth token)$/, "login-refused"],
  [/\b(etcdserver|auth): permission denied$/, "permission-denied"],
];

/** @param message etcd's, or one that ends with it @returns undefined for all other failures */
export const refusalIn = (message: string): Refusal | undefined =>
  refusals.find(([pattern]) => pattern.test(message))?.[1];

/** The token has expired, the member has restarted, or users or roles have changed since a JWT was issued. */
export const isStaleToken = ({ status, message }: EtcdError): boolean =>
  status !== undefined && staleToken.test(message);
