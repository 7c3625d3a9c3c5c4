/** The answers of one member as its state. */
import { specBehind, type Connection } from "../../../cluster-file/connection.js";
import { EtcdError, type MemberStatus } from "../../../adapters/etcd/cluster.js";
import { quotaOf } from "../../../engine/observe/database.js";
import { highest, servingIn } from "../../../engine/observe/observation.js";
import { nameOfId } from "../../../engine/observe/verdict/alarms.js";
import type { Answers } from "../../../engine/observe/verdict/answers.js";
import type { MemberVerdict } from "../../../engine/observe/verdict/verdict.js";
import { judgeVersion } from "../../../base/versions/policy.js";
import { isExactVersion, isPrerelease } from "../../../base/versions/versions.js";
import type { MemberState } from "../state.js";

export function memberState(
  { spec, observation, reads }: Answers,
  { name, voter, state, why }: MemberVerdict,
): Omit<MemberState, "url" | "desired"> {
  const endpoint = observation.etcd[name];
  if (state === "unknown") return { name, voter, why, role: "unknown" };
  if (endpoint?.state !== "serving") return { name, voter, why, role: "silent", healthy: false };
  const { status } = endpoint;
  const { memberId, leaderId, version } = status;
  const read = reads[name];
  const quota = knownQuota(spec, status);
  const newest = highest(servingIn(observation.etcd).map((one) => one.status.raftIndex));
  return {
    name,
    voter,
    memberId,
    version,
    why,
    healthy: state === "healthy",
    ...(state === "read-only" && { readOnly: true }),
    role: status.isLearner ? "learner" : leaderId === memberId ? "leader" : "follower",
    follows: leaderId === "0" ? undefined : nameOfId(spec, observation, leaderId),
    versionVerdict: verdictOn(version),
    latencyMs: read instanceof EtcdError ? undefined : read && Math.round(read.tookMilliseconds * 100) / 100,
    lag: Math.max(0, Number(newest - status.raftAppliedIndex)),
    dbBytes: Number(status.dbSize),
    dbInUseBytes: Number(status.dbSizeInUse),
    quotaBytes: quota === undefined ? undefined : Number(quota),
    revision: String(status.revision),
    raftTerm: String(status.raftTerm),
  };
}

/** Without a cluster file the settings are unknown, so only a quota that the member reports counts. */
function knownQuota(connection: Connection, status: MemberStatus): bigint | undefined {
  const spec = specBehind(connection);
  if (spec !== undefined) return quotaOf(spec, status);
  return status.dbSizeQuota > 0n ? status.dbSizeQuota : undefined;
}

/** Remembered, since judging a version costs more than the rest of a member's state. */
const verdicts = new Map<string, MemberState["versionVerdict"]>();

function verdictOn(version: string): MemberState["versionVerdict"] {
  if (verdicts.size > 100) verdicts.clear();
  if (!verdicts.has(version) && (isExactVersion(version) || isPrerelease(version)))
    verdicts.set(version, judgeVersion(version).verdict);
  return verdicts.get(version);
}
