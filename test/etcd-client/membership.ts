/** Members of the cluster. IDs are bigint. */
import {
  ClusterDefinition,
  MemberAddRequest,
  MemberListRequest,
  MemberPromoteRequest,
  MemberRemoveRequest,
  MemberUpdateRequest,
  type MemberAddResponse,
  type MemberListResponse,
  type MemberPromoteResponse,
  type MemberRemoveResponse,
  type MemberUpdateResponse,
} from "../../src/adapters/etcd/proto/rpc.ts";
import type { CallOptions } from "../../src/adapters/etcd/transport/call.ts";
import { methodOf } from "../../src/adapters/etcd/transport/method.ts";
import type { Caller } from "../../src/adapters/etcd/transport/caller.ts";

/** Every call rejects with EtcdError; etcdErrorName returns the reason why etcd refused a change. */
export interface Membership {
  /** Linearizable by default; 3.4 always returns the local list of the connected member. */
  list(options?: { readonly linearizable?: boolean }, call?: CallOptions): Promise<MemberListResponse>;
  /** Adds a voter, which counts for the quorum immediately. */
  add(peerUrls: readonly string[], call?: CallOptions): Promise<MemberAddResponse>;
  addLearner(peerUrls: readonly string[], call?: CallOptions): Promise<MemberAddResponse>;
  promote(id: bigint, call?: CallOptions): Promise<MemberPromoteResponse>;
  remove(id: bigint, call?: CallOptions): Promise<MemberRemoveResponse>;
  update(id: bigint, peerUrls: readonly string[], call?: CallOptions): Promise<MemberUpdateResponse>;
}

const { methods } = ClusterDefinition;
const list = methodOf(ClusterDefinition, methods.memberList);
const add = methodOf(ClusterDefinition, methods.memberAdd);
const promote = methodOf(ClusterDefinition, methods.memberPromote);
const remove = methodOf(ClusterDefinition, methods.memberRemove);
const update = methodOf(ClusterDefinition, methods.memberUpdate);

export function membershipOf(caller: Caller): Membership {
  const addAs = (isLearner: boolean) => (peerUrls: readonly string[], call?: CallOptions) =>
    caller.unary(add, MemberAddRequest.create({ peerURLs: [...peerUrls], isLearner }), call);
  return {
    list: (options, call) =>
      caller.unary(list, MemberListRequest.create({ linearizable: options?.linearizable ?? true }), call),
    add: addAs(false),
    addLearner: addAs(true),
    promote: (ID, call) => caller.unary(promote, MemberPromoteRequest.create({ ID }), call),
    remove: (ID, call) => caller.unary(remove, MemberRemoveRequest.create({ ID }), call),
    update: (ID, peerUrls, call) =>
      caller.unary(update, MemberUpdateRequest.create({ ID, peerURLs: [...peerUrls] }), call),
  };
}
