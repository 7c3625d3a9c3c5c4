/** Leases: etcd deletes their keys when they expire. */
import { EtcdError } from "../cluster.js";
import {
  LeaseDefinition,
  LeaseGrantRequest,
  LeaseKeepAliveRequest,
  LeaseLeasesRequest,
  LeaseRevokeRequest,
  LeaseTimeToLiveRequest,
  type LeaseKeepAliveResponse,
} from "../proto/rpc.js";
import type { Lease } from "./api.js";
import { methodOf } from "../transport/method.js";
import { grpcStatus } from "../transport/status.js";
import type { Caller } from "../transport/caller.js";

const { methods } = LeaseDefinition;
const grant = methodOf(LeaseDefinition, methods.leaseGrant);
const revoke = methodOf(LeaseDefinition, methods.leaseRevoke);
const timeToLive = methodOf(LeaseDefinition, methods.leaseTimeToLive);
const leases = methodOf(LeaseDefinition, methods.leaseLeases);
const keepAlive = methodOf(LeaseDefinition, methods.leaseKeepAlive);

/** @param deadline default deadline of a keep-alive in milliseconds. */
export function leaseOf(caller: Caller, deadline: number): Lease {
  return {
    grant: (TTL, ID = 0n, call) => caller.unary(grant, LeaseGrantRequest.create({ TTL, ID }), call),
    revoke: (ID, call) => caller.unary(revoke, LeaseRevokeRequest.create({ ID }), call),
    timeToLive: (ID, options, call) =>
      caller.unary(timeToLive, LeaseTimeToLiveRequest.create({ ID, keys: options?.keys ?? false }), call),
    leases: (call) => caller.unary(leases, LeaseLeasesRequest.create(), call),
    async keepAliveOnce(ID, call) {
      const stream = await caller.bidi(keepAlive, { deadline, ...call });
      await stream.send(LeaseKeepAliveRequest.create({ ID }));
      await stream.end();
      let last: LeaseKeepAliveResponse | undefined;
      for await (const response of stream.responses()) last = response;
      // For a lease that does not exist, etcd returns TTL 0 instead of an error.
      if (last !== undefined && last.TTL > 0n) return last;
      throw new EtcdError("status", "etcdserver: requested lease not found", grpcStatus.NOT_FOUND);
    },
  };
}
