/** What a failed request for its status shows about a member. */
import type { EtcdError } from "../../adapters/etcd/cluster.js";
import type { EndpointObservation } from "./observation.js";

/** gRPC's INVALID_ARGUMENT (a user without a name), PERMISSION_DENIED and UNAUTHENTICATED: from a serving member. */
const refusals: readonly number[] = [3, 7, 16];

/** A certificate whose common name is no user gets FAILED_PRECONDITION, as many other failures do. */
const unknownUser = /etcdserver: user name not found/;

export function endpointAfter({ status, message, kind, cause }: EtcdError): EndpointObservation {
  if (refusals.some((refusal) => refusal === status) || unknownUser.test(message))
    return { state: "denied", why: message };
  const code = cause instanceof Error && "code" in cause ? cause.code : undefined;
  return { state: "silent", why: message, kind, ...(typeof code === "string" && { code }) };
}
