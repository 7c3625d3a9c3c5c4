/** The answers of one member as its state. */
import { EtcdError } from "../../adapters/etcd/cluster.ts";
import { quotaOf } from "../../engine/observe/database.ts";
import {
  highest,
  leadsNow,
  lagOf,
  servingIn,
  type Observation,
  type ServingEndpoint,
} from "../../engine/observe/observation.ts";
import { nameOfId } from "../../engine/diagnosis/verdict/alarms.ts";
import type { Answers } from "../../engine/diagnosis/evidence/of-observation.ts";
import type { MemberVerdict } from "../../engine/observe/verdict.ts";
import { judgeVersion } from "../../base/versions/policy.ts";
import { isExactVersion, isPrerelease } from "../../base/versions/versions.ts";
import type { MemberState } from "./api-state.ts";

export function memberState(
  { spec, observation, reads }: Answers,
  { name, voter, state, why, unseen }: MemberVerdict,
): Omit<MemberState, "url" | "desired"> {
  const endpoint = observation.etcd[name];
  if (unseen !== undefined) {
    const leaders = servingIn(observation.etcd).map(({ status }) => nameOfId(spec, observation, status.leaderId));
    return { name, voter, why, unseen, role: leaders.includes(name) ? "leader" : "unknown" };
  }
  if (state === "unknown") return { name, voter, why, role: "unknown" };
  if (endpoint?.state !== "serving") return { name, voter, why, role: "silent", healthy: false };
  const { status } = endpoint;
  const { memberId, leaderId, version } = status;
  const read = reads[name];
  const quota = quotaOf(spec, status);
  const newest = highest(servingIn(observation.etcd).map((one) => one.status.raftIndex));
  const lag = lagOf(status, newest);
  return {
    name,
    voter,
    memberId,
    version,
    why,
    healthy: state === "healthy",
    ...(state === "read-only" && { readOnly: true }),
    role: roleOf(endpoint, observation),
    follows: leaderId === "0" ? undefined : nameOfId(spec, observation, leaderId),
    versionVerdict: verdictOn(version),
    latencyMs: read instanceof EtcdError ? undefined : read && Math.round(read.tookMilliseconds * 100) / 100,
    lag: lag === undefined ? undefined : Math.max(0, Number(lag)),
    dbBytes: Number(status.dbSize),
    dbInUseBytes: status.dbSizeInUse === 0n && status.dbSize > 0n ? undefined : Number(status.dbSizeInUse),
    quotaBytes: quota === undefined ? undefined : Number(quota),
    revision: String(status.revision),
    raftTerm: String(status.raftTerm),
  };
}

/** Behind a proxy, each status may be another member's. */
function roleOf({ status, isProxy }: ServingEndpoint, { etcd }: Observation): MemberState["role"] {
  if (isProxy === true) return "unknown";
  if (status.isLearner) return "learner";
  return leadsNow(status, etcd) ? "leader" : "follower";
}

/** Remembered, since judging a version costs more than the rest of a member's state. */
const verdicts = new Map<string, MemberState["versionVerdict"]>();

function verdictOn(version: string): MemberState["versionVerdict"] {
  if (verdicts.size > 100) verdicts.clear();
  if (!verdicts.has(version) && (isExactVersion(version) || isPrerelease(version)))
    verdicts.set(version, judgeVersion(version).verdict);
  return verdicts.get(version);
}
