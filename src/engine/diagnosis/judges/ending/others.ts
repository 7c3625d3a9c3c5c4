/** What a member can expect of the others. */
import type { TriagedMember } from "../../../triage/wreck.ts";
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.ts";
import { judgeCopies } from "../../../copies/judge-copies.ts";
import { isUnreached } from "../../../observe/observation.ts";
import { quorumOf } from "../../../observe/quorum.ts";
import { copyOf } from "../../copies-in.ts";
import { areAllKnown, votersIn } from "../../members/list-in-evidence.ts";
import { statesIn } from "../../members/wreck-in-evidence.ts";
import { eventsOf, isFollowedBy, lastEvent } from "../log-events.ts";
import { newBeginning } from "./beginnings.ts";
import { rosterOf } from "../peers/roster.ts";
import { initialMembers } from "../../../../cluster-file/flags/initial-cluster.ts";

/** none: it is the only voter, or all have lost their data. no-quorum: they have none now, or are too few for one. */
export type Others = "quorum" | "no-quorum" | "none" | "unknown";

/** The other members that have a leader. One that is not listed is of another cluster. */
export const ledMembers = ({ members, listed }: ClusterEvidence, member: MemberEvidence): MemberEvidence[] =>
  members
    .filter((other) => other !== member && other.api?.state === "serving" && other.api.leaderId !== undefined)
    .filter((other) => listed?.some(({ id }) => id === other.id) ?? true);

/** The most advanced voter, among those whose data is known to be sound. Of equal ones, one that serves. */
export function survivorIn(evidence: ClusterEvidence, lost?: MemberEvidence): string | undefined {
  const voters = rosterOf(evidence)
    .filter(({ seen, isLearner }) => seen !== lost && !isLearner && seen.data?.files?.isRemoved !== true)
    .toSorted((a, b) => Number(b.seen.api?.state === "serving") - Number(a.seen.api?.state === "serving"));
  const { ranking } = judgeCopies(voters.map(({ name, seen }) => ({ ...copyOf(seen, evidence), name })));
  return ranking.find(({ store, damage }) => store !== undefined && damage === undefined)?.name;
}

export function othersOf(evidence: ClusterEvidence, member: MemberEvidence): Others {
  const voters = votersIn(evidence);
  if (voters === 1 || (voters === undefined && hasRunAlone(evidence, member))) return "none";
  if (ledMembers(evidence, member).length > 0) return "quorum";
  const members = statesIn(evidence);
  if (areAllKnown(evidence) && members.length > 1 && members.every(hasLostCopy)) return "none";
  if (voters === undefined) return "unknown";
  const asked = evidence.members.filter((other) => other !== member && isKnownOut(other));
  return voters - 1 - asked.length < quorumOf(voters) ? "no-quorum" : "unknown";
}

/** Of members without a leader. One that is not reached, or with which only TLS fails, may serve all other clients. */
function isKnownOut({ api, host }: MemberEvidence): boolean {
  if (api?.state !== "silent") return api?.state === "serving";
  const hasNoProcess = host?.state === "reached" && ["absent", "paused"].includes(host.process.state);
  return api.kind !== "tls" && (!isUnreached(api) || api.listener === "silent" || hasNoProcess);
}

const signsOfPeers = ["vote-request", "peer-added", "peer-active", "dial-failed", "cluster-id-mismatch"];

/**
 * Its log, which is all that was read, has a start as the only member, a lead of its own, and no peer since. Only the
 * lead shows that it had read all changes of the member list. One that has lost its data may have founded itself anew.
 */
function hasRunAlone({ members, verdict }: ClusterEvidence, member: MemberEvidence): boolean {
  const start = lastEvent(member, "single-node");
  if (start === undefined || members.length > 1 || verdict !== undefined || member.log?.isLive !== false) return false;
  const hasPeers = eventsOf(member, ...signsOfPeers).some(
    ({ run, fields }) => run >= start.run && (member.id === undefined || fields["peer"] !== member.id),
  );
  return !hasPeers && newBeginning(member) === undefined && isFollowedBy(member, start, "became-leader", "ready");
}

/** Whether too few of the voters have sound data for a quorum, whichever of them are brought back. */
export function isBeyondQuorum(evidence: ClusterEvidence, member: MemberEvidence): boolean {
  const voters = votersIn(evidence);
  const others = statesIn(evidence).filter(({ name, seat }) => seat === "voter" && name !== member.name);
  return voters !== undefined && voters - 1 - others.filter(hasLostCopy).length < quorumOf(voters);
}

const hasLostCopy = ({ state }: TriagedMember): boolean => state === "damaged" || state === "empty";

/** The names in its `initial-cluster`, which tells of no later change. */
export const foundersOf = ({ settings }: MemberEvidence): string[] =>
  initialMembers(settings?.["initial-cluster"]).map(({ name }) => name);
