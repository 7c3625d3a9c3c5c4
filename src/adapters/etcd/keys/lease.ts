/** Leases: etcd deletes their keys when they expire. */
import { EtcdError } from "../cluster.ts";
import {
  LeaseDefinition,
  LeaseGrantRequest,
  LeaseKeepAliveRequest,
  LeaseLeasesRequest,
  LeaseRevokeRequest,
  LeaseTimeToLiveRequest,
  type LeaseKeepAliveResponse,
} from "../proto/rpc.ts";
import type { Lease } from "./api.ts";
import { methodOf } from "../transport/method.ts";
import { grpcStatus } from "../transport/status.ts";
import { BidiCall } from "../transport/bidi-call.ts";
import type { CallOptions } from "../transport/call-options.ts";
import type { Caller } from "../transport/caller.ts";

const { methods } = LeaseDefinition;
const grant = methodOf(LeaseDefinition, methods.leaseGrant);
const revoke = methodOf(LeaseDefinition, methods.leaseRevoke);
const timeToLive = methodOf(LeaseDefinition, methods.leaseTimeToLive);
const leases = methodOf(LeaseDefinition, methods.leaseLeases);
const keepAlive = methodOf(LeaseDefinition, methods.leaseKeepAlive);

export function leaseOf(caller: Caller): Lease {
  const { deadline } = caller;
  return {
    grant: (TTL, ID = 0n, call) => caller.unary(grant, LeaseGrantRequest.create({ TTL, ID }), call),
    revoke: (ID, call) => caller.unary(revoke, LeaseRevokeRequest.create({ ID }), call),
    timeToLive: (ID, options, call) =>
      caller.unary(timeToLive, LeaseTimeToLiveRequest.create({ ID, keys: options?.keys ?? false }), call),
    leases: (call) => caller.unary(leases, LeaseLeasesRequest.create(), call),
    keepAliveOnce: (ID, call) => caller.authorized({ deadline, ...call }, (options) => renew(caller, ID, options)),
  };
}

async function renew({ connection }: Caller, ID: bigint, options: CallOptions): Promise<LeaseKeepAliveResponse> {
  const stream = new BidiCall(connection, keepAlive, options);
  await stream.send(LeaseKeepAliveRequest.create({ ID }));
  await stream.end();
  let last: LeaseKeepAliveResponse | undefined;
  for await (const response of stream.responses()) last = response;
  // For a lease that does not exist, etcd returns TTL 0 instead of an error.
  if (last !== undefined && last.TTL > 0n) return last;
  throw new EtcdError("status", "etcdserver: requested lease not found", grpcStatus.NOT_FOUND);
}
