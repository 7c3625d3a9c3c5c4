/** What the hosts' records of a restore add to the facts. */
import type { MemberSpec, Spec } from "../../cluster-file/spec.ts";
import type { MemberFacts } from "./facts.ts";
import { reachableHost, type Observation } from "./observation.ts";
import { latestRestore, restoreOn, stagedPath, type PhasedRecord } from "./restore-record.ts";

export function restoreFacts(observation: Observation, member: MemberSpec): Pick<MemberFacts, "staged" | "restore"> {
  const staged = reachableHost(observation, member.name)?.texts[stagedPath(member)];
  const record = restoreOn(observation, member);
  return {
    ...(staged !== undefined && { staged }),
    ...(record !== undefined && record.phase !== "done" && { restore: progressOf(record) }),
  };
}

export const progressOf = ({ token, phase, undone }: PhasedRecord): MemberFacts["restore"] => ({
  token,
  phase,
  ...(undone === true && { undone }),
});

/** The cluster has a new ID as soon as one member has the restored data, whatever an operator's records say. */
export function afterRestore(spec: Spec, observation: Observation, clusterId: string): string {
  const latest = latestRestore(spec, observation);
  if (latest === undefined || latest.phases.every((phase) => phase === "begun")) return clusterId;
  if (latest.record.undone === true) return clusterId === latest.record.clusterId ? latest.record.replaces : clusterId;
  const isUnfinished = latest.phases.some((phase) => phase !== "done");
  const isInPlace = spec.members
    .map(({ name }) => reachableHost(observation, name)?.data)
    .some((data) => data?.kind === "member" && data.clusterId === latest.record.clusterId);
  return isUnfinished || (isInPlace && latest.record.replaces === clusterId) ? latest.record.clusterId : clusterId;
}
