/** Calls that read the state of a member and of its cluster. */
import { milliseconds as now } from "../../base/time/monotonic.ts";
import { EtcdError, failureCodes, type Alarm, type Member, type MemberStatus } from "./cluster.ts";
import { hexOf } from "./identity.ts";
import {
  AlarmType,
  ClusterDefinition,
  KVDefinition,
  MaintenanceDefinition,
  RangeRequest,
  StatusRequest,
  type AlarmResponse,
  type StatusResponse,
} from "./proto/rpc.ts";
import { serviceOf, type Caller, type LoginRules, type Send } from "./transport/caller.ts";
import { coded } from "./transport/failure.ts";
import { methodOf } from "./transport/method.ts";
import { unary } from "./transport/request.ts";
import { grpcStatus } from "./transport/status.ts";

type State = Pick<Member, "connect" | "proveQuorum" | "status" | "alarms" | "memberList">;

const onDemand: LoginRules = { onDemand: true };
const range = methodOf(KVDefinition, KVDefinition.methods.range);
const status = methodOf(MaintenanceDefinition, MaintenanceDefinition.methods.status);

export function memberState(caller: Caller): State {
  const { connection } = caller;
  /** Only the call is timed, not the connection and the login that it may need first. */
  async function timed<T>(deadline: number, send: Send<T>, rules?: LoginRules): Promise<[T, number]> {
    const left = await connection.established(deadline);
    let askedAt = 0;
    const sendTimed: Send<T> = (options) => {
      askedAt = now();
      return send(options);
    };
    const answer = await caller.authorized({ deadline: left }, sendTimed, rules);
    return [answer, now() - askedAt];
  }
  return {
    connect: async (deadline) => void (await connection.established(deadline)),
    async proveQuorum(deadline) {
      const request = RangeRequest.create({ key: Buffer.from("health") });
      const read: Send<unknown> = (options) => unary(connection, range, request, options).catch(unlessDenied);
      const [, tookMilliseconds] = await timed(deadline, read);
      return { tookMilliseconds };
    },
    async status(deadline) {
      const ask: Send<StatusResponse> = (options) => unary(connection, status, StatusRequest.create(), options);
      const [answer, took] = await timed(deadline, ask, onDemand).catch(markForeign);
      return statusIn(answer, took);
    },
    // The default action is GET.
    alarms: async (deadline) =>
      alarmsIn(await serviceOf(caller, MaintenanceDefinition)(MaintenanceDefinition.methods.alarm, {}, deadline)),
    async memberList(deadline, linearizable = false) {
      const cluster = serviceOf(caller, ClusterDefinition, onDemand);
      const { header, members } = await cluster(ClusterDefinition.methods.memberList, { linearizable }, deadline);
      return {
        clusterId: hexOf(header?.clusterId ?? 0n),
        members: members.map(({ ID, name, peerURLs: peerUrls, clientURLs: clientUrls, isLearner }) => {
          return { id: hexOf(ID), name, peerUrls, clientUrls, isLearner };
        }),
      };
    },
  };
}

/**
 * A denied read counts as success: etcd checks permissions only after a quorum has confirmed the read. `etcdctl
 * endpoint health` does the same (ep_command.go).
 */
function unlessDenied(error: unknown): void {
  // HTTP's status 403 has the same code, and proves nothing.
  const isDenial =
    error instanceof EtcdError && error.status === grpcStatus.PERMISSION_DENIED && error.cause === undefined;
  if (!isDenial) throw error;
}

/** Every etcd reports its status, so a gRPC server without this call is another program. */
function markForeign(error: unknown): never {
  if (!(error instanceof EtcdError) || error.status !== grpcStatus.UNIMPLEMENTED) throw error;
  throw new EtcdError(error.kind, error.parts, error.status, coded(failureCodes.notEtcd));
}

export function statusIn(answer: StatusResponse, tookMilliseconds: number): MemberStatus {
  const { header, downgradeInfo, version, dbSize, dbSizeInUse, dbSizeQuota, isLearner, errors } = answer;
  const { raftTerm, raftIndex, raftAppliedIndex } = answer;
  return {
    clusterId: hexOf(header?.clusterId ?? 0n),
    memberId: hexOf(header?.memberId ?? 0n),
    ...{ version, dbSize, dbSizeInUse, dbSizeQuota, isLearner, errors },
    leaderId: hexOf(answer.leader),
    ...{ raftTerm, raftIndex, raftAppliedIndex },
    revision: header?.revision ?? 0n,
    storageVersion: lineOf(answer.storageVersion),
    downgradeTarget: downgradeInfo?.enabled === true ? lineOf(downgradeInfo.targetVersion) : "",
    tookMilliseconds,
  };
}

export const alarmsIn = ({ alarms }: AlarmResponse): readonly Alarm[] =>
  alarms.map(({ memberID, alarm }) => ({ memberId: hexOf(memberID), kind: kindOf(alarm) }));

function kindOf(type: AlarmType): Alarm["kind"] {
  if (type === AlarmType.NOSPACE) return "NOSPACE";
  return type === AlarmType.CORRUPT ? "CORRUPT" : "UNKNOWN";
}

/** etcd reports a line as its first version: 3.5.0 for 3.5. */
const lineOf = (version: string): string => version.split(".").slice(0, 2).join(".");
