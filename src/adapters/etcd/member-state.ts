/** Calls that read the state of a member and of its cluster. */
import { milliseconds as now } from "../../base/time/monotonic.js";
import { EtcdError, type Alarm, type Member, type MemberStatus } from "./cluster.js";
import { hexOf } from "./identity.js";
import {
  AlarmType,
  ClusterDefinition,
  KVDefinition,
  MaintenanceDefinition,
  type AlarmResponse,
  type StatusResponse,
} from "./proto/rpc.js";
import type { Connection } from "./transport/connection.js";
import { serviceOf } from "./transport/request.js";
import { grpcStatus } from "./transport/status.js";

type State = Pick<Member, "connect" | "proveQuorum" | "status" | "alarms" | "memberList">;

export function memberState(connection: Connection): State {
  const maintenance = serviceOf(connection, MaintenanceDefinition);
  const { status, alarm } = MaintenanceDefinition.methods;
  /** Only the call is timed, not the connection that it may need first. */
  const timed = async <T>(deadline: number, call: (left: number) => Promise<T>): Promise<[T, number]> => {
    const left = await connection.established(deadline);
    const askedAt = now();
    return [await call(left), now() - askedAt];
  };
  return {
    connect: async (deadline) => void (await connection.established(deadline)),
    async proveQuorum(deadline) {
      const key = Buffer.from("health");
      const [, tookMilliseconds] = await timed(deadline, (left) =>
        serviceOf(connection, KVDefinition)(KVDefinition.methods.range, { key }, left).catch(unlessDenied),
      );
      return { tookMilliseconds };
    },
    async status(deadline) {
      const [answer, took] = await timed(deadline, (left) => maintenance(status, {}, left));
      return statusIn(answer, took);
    },
    // The default action is GET.
    alarms: async (deadline) => alarmsIn(await maintenance(alarm, {}, deadline)),
    async memberList(deadline, linearizable = false) {
      const { memberList } = ClusterDefinition.methods;
      const { header, members } = await serviceOf(connection, ClusterDefinition)(
        memberList,
        { linearizable },
        deadline,
      );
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
  if (!(error instanceof EtcdError) || error.status !== grpcStatus.PERMISSION_DENIED) throw error;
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
