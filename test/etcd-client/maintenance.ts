/** Maintenance of one member. */
import {
  AlarmRequest,
  AlarmRequest_AlarmAction,
  DefragmentRequest,
  DowngradeRequest,
  DowngradeRequest_DowngradeAction,
  HashKVRequest,
  MaintenanceDefinition,
  MoveLeaderRequest,
  StatusRequest,
  type AlarmResponse,
  type AlarmType,
  type DefragmentResponse,
  type DowngradeResponse,
  type HashKVResponse,
  type MoveLeaderResponse,
  type StatusResponse,
} from "../../src/adapters/etcd/proto/rpc.ts";
import type { CallOptions } from "../../src/adapters/etcd/transport/call.ts";
import { snapshotBytes } from "../../src/adapters/etcd/member-changes.ts";
import { checkDigest } from "../../src/adapters/etcd/snapshot-check.ts";
import { methodOf } from "../../src/adapters/etcd/transport/method.ts";
import type { Caller } from "../../src/adapters/etcd/transport/caller.ts";

export type DowngradeAction = "validate" | "enable" | "cancel";

/** Every call rejects with EtcdError. Unless stated otherwise, calls apply to the connected member. */
export interface Maintenance {
  status(call?: CallOptions): Promise<StatusResponse>;
  /** Active alarms of the whole cluster. */
  alarms(call?: CallOptions): Promise<AlarmResponse>;
  activateAlarm(memberId: bigint, alarm: AlarmType, call?: CallOptions): Promise<AlarmResponse>;
  deactivateAlarm(memberId: bigint, alarm: AlarmType, call?: CallOptions): Promise<AlarmResponse>;
  /** Blocks the member until its database is rewritten. The deadline is ten minutes by default. */
  defragment(call?: CallOptions): Promise<DefragmentResponse>;
  /** Hash of all keys up to a revision; 0: the newest. Comparable only for the same revision and compact revision. */
  hashKv(revision: bigint, call?: CallOptions): Promise<HashKVResponse>;
  /**
   * The database as a stream, followed by its SHA-256, which is checked here. No default deadline.
   * @throws EtcdError with status DATA_LOSS at the end when the checksum does not match.
   */
  snapshot(call?: CallOptions): AsyncGenerator<Uint8Array, void, undefined>;
  /** Only the leader accepts this call. */
  moveLeader(toMemberId: bigint, call?: CallOptions): Promise<MoveLeaderResponse>;
  /** 3.6+. @param version MAJOR.MINOR. */
  downgrade(action: DowngradeAction, version: string, call?: CallOptions): Promise<DowngradeResponse>;
}

const { methods } = MaintenanceDefinition;
const status = methodOf(MaintenanceDefinition, methods.status);
const alarm = methodOf(MaintenanceDefinition, methods.alarm);
const defragment = methodOf(MaintenanceDefinition, methods.defragment);
const hashKv = methodOf(MaintenanceDefinition, methods.hashKV);
const moveLeader = methodOf(MaintenanceDefinition, methods.moveLeader);
const downgrade = methodOf(MaintenanceDefinition, methods.downgrade);

const defragmentDeadline = 600_000;

const downgradeActions: Record<DowngradeAction, DowngradeRequest_DowngradeAction> = {
  validate: DowngradeRequest_DowngradeAction.VALIDATE,
  enable: DowngradeRequest_DowngradeAction.ENABLE,
  cancel: DowngradeRequest_DowngradeAction.CANCEL,
};

export function maintenanceOf(caller: Caller): Maintenance {
  const alarmCall = (action: AlarmRequest_AlarmAction) => (memberID: bigint, type: AlarmType, call?: CallOptions) =>
    caller.unary(alarm, AlarmRequest.create({ action, memberID, alarm: type }), call);
  return {
    status: (call) => caller.unary(status, StatusRequest.create(), call),
    alarms: (call) => caller.unary(alarm, AlarmRequest.create({ action: AlarmRequest_AlarmAction.GET }), call),
    activateAlarm: alarmCall(AlarmRequest_AlarmAction.ACTIVATE),
    deactivateAlarm: alarmCall(AlarmRequest_AlarmAction.DEACTIVATE),
    defragment: (call) =>
      caller.unary(defragment, DefragmentRequest.create(), { deadline: defragmentDeadline, ...call }),
    hashKv: (revision, call) => caller.unary(hashKv, HashKVRequest.create({ revision }), call),
    snapshot: (call) => checkDigest(snapshotBytes(caller, call)),
    moveLeader: (targetID, call) => caller.unary(moveLeader, MoveLeaderRequest.create({ targetID }), call),
    downgrade: (action, version, call) =>
      caller.unary(downgrade, DowngradeRequest.create({ action: downgradeActions[action], version }), call),
  };
}
