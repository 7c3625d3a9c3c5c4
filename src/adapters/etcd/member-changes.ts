/** Calls that change a cluster or do work on one member. */
import { EtcdError, type Alarm, type Member } from "./cluster.ts";
import {
  AlarmRequest_AlarmAction,
  AlarmType,
  ClusterDefinition,
  DowngradeRequest_DowngradeAction,
  KVDefinition,
  MaintenanceDefinition,
  SnapshotRequest,
  type SnapshotResponse,
} from "./proto/rpc.ts";
import { checkDigest } from "./snapshot-check.ts";
import { byteStream } from "./transport/byte-stream.ts";
import type { CallOptions } from "./transport/call.ts";
import { serviceOf, type Caller } from "./transport/caller.ts";
import { methodOf } from "./transport/method.ts";

type Changes =
  | ("addLearner" | "promoteMember" | "removeMember" | "updateMember" | "moveLeader" | "downgrade" | "disarm")
  | ("addVoter" | "defragment" | "hashKv" | "compact" | "isCompacted" | "snapshot" | "storedMembers");

const idOf = (hex: string): bigint => BigInt(`0x${hex}`);

const downgradeActions = {
  validate: DowngradeRequest_DowngradeAction.VALIDATE,
  enable: DowngradeRequest_DowngradeAction.ENABLE,
  cancel: DowngradeRequest_DowngradeAction.CANCEL,
};

/** Ends a snapshot that sends nothing: a member whose disk hangs still answers HTTP/2 pings. */
const idleMs = 60_000;

/** etcd's message for a compacted revision. The status code is not enough: a future revision has the same. */
const compacted = "etcdserver: mvcc: required revision has been compacted";

export function memberChanges(caller: Caller): Pick<Member, Changes> {
  const cluster = serviceOf(caller, ClusterDefinition);
  const kv = serviceOf(caller, KVDefinition);
  const maintenance = serviceOf(caller, MaintenanceDefinition);
  const { memberAdd, memberPromote, memberRemove, memberUpdate } = ClusterDefinition.methods;
  const { alarm, defragment, downgrade, hashKV, moveLeader } = MaintenanceDefinition.methods;
  const snapshotOf = (signal?: AbortSignal, check = true): AsyncGenerator<Uint8Array, void, undefined> => {
    const bytes = snapshotBytes(caller, { signal, idleMs });
    return check ? checkDigest(bytes) : bytes;
  };
  return {
    addLearner: async (urls, deadline) =>
      void (await cluster(memberAdd, { peerURLs: [urls].flat(), isLearner: true }, deadline)),
    addVoter: async (urls, deadline) => void (await cluster(memberAdd, { peerURLs: [urls].flat() }, deadline)),
    promoteMember: async (memberId, deadline) => void (await cluster(memberPromote, { ID: idOf(memberId) }, deadline)),
    removeMember: async (memberId, deadline) => void (await cluster(memberRemove, { ID: idOf(memberId) }, deadline)),
    updateMember: async (memberId, peerUrl, deadline) =>
      void (await cluster(memberUpdate, { ID: idOf(memberId), peerURLs: [peerUrl] }, deadline)),
    moveLeader: async (toMemberId, deadline) =>
      void (await maintenance(moveLeader, { targetID: idOf(toMemberId) }, deadline)),
    downgrade: async (action, version, deadline) =>
      void (await maintenance(downgrade, { action: downgradeActions[action], version }, deadline)),
    defragment: async (deadline) => void (await maintenance(defragment, {}, deadline)),
    async hashKv(revision, deadline) {
      const answer = await maintenance(hashKV, { revision }, deadline);
      return { hash: answer.hash, compactRevision: answer.compactRevision };
    },
    compact: async (revision, deadline) =>
      void (await kv(KVDefinition.methods.compact, { revision, physical: true }, deadline)),
    async isCompacted(revision, deadline) {
      if (revision <= 1n) return true;
      const options = { revision: revision - 1n, serializable: true, keysOnly: true, limit: 1n };
      try {
        await kv(KVDefinition.methods.range, { key: Buffer.from("\0"), ...options }, deadline);
        return false;
      } catch (error) {
        if (error instanceof EtcdError && error.status !== undefined && error.message === compacted) return true;
        throw error;
      }
    },
    async disarm({ memberId, kind }: Alarm, deadline) {
      if (kind === "UNKNOWN") throw new TypeError("an alarm of an unknown kind cannot be disarmed");
      const action = AlarmRequest_AlarmAction.DEACTIVATE;
      await maintenance(alarm, { action, memberID: idOf(memberId), alarm: AlarmType[kind] }, deadline);
    },
    snapshot: snapshotOf,
    storedMembers: async (signal) => (await import("./database/stored-members.ts")).storedMembersIn(snapshotOf(signal)),
  };
}

/** The snapshot in large blocks, unchecked. @throws EtcdError */
export function snapshotBytes(caller: Caller, options: CallOptions = {}): AsyncGenerator<Uint8Array, void, undefined> {
  const method = {
    ...methodOf(MaintenanceDefinition, MaintenanceDefinition.methods.snapshot),
    bytesOf: ({ blob }: SnapshotResponse) => blob,
  };
  return caller.authorizedStream(options, (authorized) =>
    byteStream(caller.connection, method, SnapshotRequest.create(), authorized),
  );
}
