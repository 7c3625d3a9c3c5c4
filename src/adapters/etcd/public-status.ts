/**
 * A member's status without the call Status, which some versions, such as 3.5.30, answer only to the role root. The
 * same values are in the member list's header, in the metrics and in `/debug/vars`, which any certificate may read.
 */
import * as z from "zod/mini";
import { jsonIn } from "../../base/files/json.ts";
import { within } from "../../base/time/within.ts";
import type { Member, MemberMetrics, MemberStatus } from "./cluster.ts";
import { httpGet, type GetOptions } from "./transport/http-get.ts";

const variablesShape = z.object({
  "raft.status": z.object({ id: z.string(), lead: z.string(), term: z.int(), commit: z.int(), applied: z.int() }),
});

type Reader = Pick<Member, "memberList" | "alarms" | "metrics">;

/** @returns undefined when a part cannot be read @throws EtcdError */
export async function readPublicStatus(
  clientUrl: string,
  member: Reader,
  { tls, through }: GetOptions,
  deadline: number,
): Promise<MemberStatus | undefined> {
  const variables = httpGet(clientUrl, "/debug/vars", { tls, through }, deadline).catch(() => "");
  const [text, metrics, listing] = await Promise.all([
    within(deadline, variables, ""),
    member.metrics?.(deadline),
    member.memberList(deadline),
  ]);
  const raft = variablesShape.safeParse(jsonIn(text)).data?.["raft.status"];
  const version = metrics && versionIn(metrics);
  if (raft === undefined || metrics === undefined || version === undefined) return undefined;
  const gauge = (name: string): bigint => BigInt(Math.round(metrics.values.get(name) ?? 0));
  // The list of alarms is a proposal, which waits for a leader.
  const errors =
    raft.lead === "0"
      ? ["etcdserver: no leader"]
      : (await member.alarms(deadline)).map(
          ({ memberId, kind }) => `memberID:${BigInt(`0x${memberId}`)} alarm:${kind}`,
        );
  return {
    clusterId: listing.clusterId,
    memberId: raft.id,
    leaderId: raft.lead,
    version,
    dbSize: gauge("etcd_mvcc_db_total_size_in_bytes"),
    dbSizeInUse: metrics.dbSizeInUse ?? 0n,
    dbSizeQuota: metrics.quotaBytes ?? 0n,
    isLearner: gauge("etcd_server_is_learner") === 1n,
    errors,
    raftTerm: BigInt(raft.term),
    raftIndex: BigInt(raft.commit),
    raftAppliedIndex: BigInt(raft.applied),
    revision: gauge("etcd_debugging_mvcc_current_revision"),
    storageVersion: "",
    downgradeTarget: "",
    tookMilliseconds: 0,
  };
}

const versionIn = ({ values }: MemberMetrics): string | undefined =>
  [...values.keys()].flatMap((series) => /^etcd_server_version\{server_version="(.+)"\}$/.exec(series)?.[1] ?? [])[0];
