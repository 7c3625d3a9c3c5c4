/** What a failed request shows about a member. */
import { failureCodes, type EtcdError } from "../../adapters/etcd/cluster.ts";
import { refusalIn } from "../../adapters/etcd/keys/error-names.ts";
import type { EndpointObservation } from "./observation.ts";

/** gRPC's INVALID_ARGUMENT (a user without a name), PERMISSION_DENIED and UNAUTHENTICATED: from a serving member. */
const refusals: readonly number[] = [3, 7, 16];

export function endpointAfter({ status, message, kind, cause }: EtcdError): EndpointObservation {
  const code = cause instanceof Error && "code" in cause ? cause.code : undefined;
  // Some refusals share their status with many other failures, such as that of a certificate whose name is no user.
  const isDenied = refusals.some((refusal) => refusal === status) || refusalIn(message) !== undefined;
  if (isDenied && code !== failureCodes.notEtcd) return { state: "denied", why: message };
  const isLeaderless = cause instanceof Error && "isLeaderless" in cause && cause.isLeaderless === true;
  const isAfterHandshake = cause instanceof Error && "isAfterHandshake" in cause && cause.isAfterHandshake === true;
  return {
    state: "silent",
    why: message,
    kind,
    ...(typeof code === "string" && { code }),
    ...(isLeaderless && { isLeaderless }),
    ...(isAfterHandshake && { isAfterHandshake }),
  };
}

/** Returns why quorate and a listener have refused each other's TLS. The member behind it may well serve its clients. */
export const tlsRefusalOf = (endpoint: EndpointObservation | undefined): string | undefined =>
  endpoint?.state === "silent" && (endpoint.kind === "tls" || endpoint.isAfterHandshake === true)
    ? endpoint.why
    : undefined;

/** A login by password needs a leader, so this may be all that a member without one can say. */
export const saysNoLeader = (endpoint: EndpointObservation | undefined): boolean =>
  endpoint?.state === "silent" && endpoint.isLeaderless === true;
