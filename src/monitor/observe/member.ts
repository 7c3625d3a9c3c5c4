/** The answers of one member as its state. */
import type { Spec } from "../../cluster-file/spec.js";
import { EtcdError } from "../../etcd/cluster.js";
import { quotaOf } from "../../observe/database.js";
import { freshest } from "../../observe/member-list.js";
import { highest, servingIn, type Observation } from "../../observe/observation.js";
import { judgeVersion } from "../../release/policy.js";
import { isExactVersion, isPrerelease } from "../../release/versions.js";
import type { MemberState } from "../state.js";

/** @param read result of the linearizable read; undefined when none was sent */
export function memberState(
  spec: Spec,
  observation: Observation,
  name: string,
  read: { readonly tookMilliseconds: number } | EtcdError | undefined,
  nameOf: (id: string) => string,
): Omit<MemberState, "name" | "url" | "desired"> {
  const endpoint = observation.etcd[name];
  if (endpoint === undefined || endpoint.state === "not-asked")
    return { role: "unknown", why: "quorate has no client certificate yet" };
  if (endpoint.state === "denied") return { role: "unknown", why: endpoint.why };
  if (endpoint.state === "silent") return { role: "silent", healthy: false, why: endpoint.why };
  const { status } = endpoint;
  const { memberId, leaderId, version, clusterId } = status;
  const why = [
    clusterId !== (freshest(observation)?.clusterId ?? clusterId) && `it belongs to the cluster ${clusterId}`,
    leaderId === "0" && "it knows no leader",
    read instanceof EtcdError && read.message,
  ].find((reason) => reason !== false);
  const quota = quotaOf(spec, status);
  const newest = highest(servingIn(observation.etcd).map((one) => one.status.raftIndex));
  return {
    ...{ memberId, version, why, healthy: why === undefined },
    role: status.isLearner ? "learner" : leaderId === memberId ? "leader" : "follower",
    follows: leaderId === "0" ? undefined : nameOf(leaderId),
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

/** Remembered, since judging a version costs more than the rest of a member's state. */
const verdicts = new Map<string, MemberState["versionVerdict"]>();

function verdictOn(version: string): MemberState["versionVerdict"] {
  if (verdicts.size > 100) verdicts.clear();
  if (!verdicts.has(version) && (isExactVersion(version) || isPrerelease(version)))
    verdicts.set(version, judgeVersion(version).verdict);
  return verdicts.get(version);
}
