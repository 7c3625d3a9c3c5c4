/** What a member's log shows of a start without data. */
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.ts";
import type { LogEvent } from "../../evidence/log-evidence.ts";
import { eventsOf, eventsOfLastRun, isOngoing, lastEvent } from "../log-events.ts";

/** A member that joins begins without data too, but does not found a cluster, whose first term with a leader is 2. */
export function newBeginning(member: MemberEvidence): LogEvent | undefined {
  const began = restartedEmpty(member);
  const hasFounded = eventsOf(member, "became-leader").some(
    ({ run, fields }) => run === began?.run && fields["term"] === "2",
  );
  return hasFounded ? began : undefined;
}

/** It has served before, and its present run began without data. */
export function restartedEmpty(member: MemberEvidence): LogEvent | undefined {
  const began = lastEvent(member, "began-empty");
  if (began === undefined) return undefined;
  const served = eventsOf(member, "ready").map(({ run }) => run);
  // The old data may have been put back since.
  const isCurrent = began.run === served.at(-1);
  return isCurrent && served.some((run) => run < began.run) ? began : undefined;
}

/** A running member's files are not read. This one has begun without data, and still waits for its first quorum. */
export function isBootstrapping(evidence: ClusterEvidence, member: MemberEvidence): boolean {
  const has = (kind: string): boolean => eventsOfLastRun(member, kind).length > 0;
  if (!has("began-empty") || has("ready") || has("election")) return false;
  return eventsOf(member, "began-empty", "publish-failed").some((event) => isOngoing(evidence, member, event));
}
