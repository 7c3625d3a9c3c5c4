/** What a member can expect of the others. */
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.js";
import { judgeCopies } from "../../../copies/judge-copies.js";
import { quorumOf } from "../../../observe/quorum.js";
import { copyOf } from "../../copies-in.js";
import { eventsOf } from "../log-events.js";
import { rosterOf, type Peer } from "../peers/roster.js";
import { isServing, lastingEnd } from "./runs.js";
import { initialMembers } from "../../../../cluster-file/flags/initial-cluster.js";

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
  const voters = countVoters(evidence, member);
  if (voters === 1) return "none";
  if (ledMembers(evidence, member).length > 0) return "quorum";
  if (areAllLost(evidence, member)) return "none";
  if (voters === undefined) return "unknown";
  const asked = evidence.members.filter(
    (other) => other !== member && (other.api?.state === "serving" || other.api?.state === "silent"),
  );
  return voters - 1 - asked.length < quorumOf(voters) ? "no-quorum" : "unknown";
}

/** Whether too few of the voters have sound data for a quorum, whichever of them are brought back. */
export function isBeyondQuorum(evidence: ClusterEvidence, member: MemberEvidence): boolean {
  const voters = countVoters(evidence, member);
  const lost = rosterOf(evidence).filter(({ seen, isLearner }) => !isLearner && seen !== member && hasLostCopy(seen));
  return voters !== undefined && voters - 1 - lost.length < quorumOf(voters);
}

const damageKinds: readonly string[] = ["damaged-database", "damaged-log", "lost-entries", "data-missing"];

const hasLostCopy = (member: MemberEvidence): boolean =>
  !isServing(member) &&
  (member.data?.files?.damage !== undefined || damageKinds.includes(lastingEnd(member)?.kind ?? ""));

/** The names in its `initial-cluster`, which tells of no later change. */
export const foundersOf = ({ settings }: MemberEvidence): string[] =>
  initialMembers(settings?.["initial-cluster"]).map(({ name }) => name);

/** Their runtime has found these members, and nothing names another. */
function areAllFound({ members, statefulSet, listed }: ClusterEvidence, member: MemberEvidence): boolean {
  if (listed !== undefined || members.length < 2 || !members.every(({ origin }) => origin?.isFromRuntime)) return false;
  const founders = foundersOf(member);
  if (founders.length < 2) return statefulSet?.replicas === members.length;
  return founders.every((name) => members.some((one) => one.name === name));
}

/** A log also names the members from before a rebuild or a restore, whose peer URLs others have now. */
const withoutPredecessors = (roster: readonly Peer[]): Peer[] =>
  roster.filter(
    ({ seen, url }) =>
      seen.log !== undefined ||
      !roster.some((other) => other.seen.log !== undefined && url !== undefined && other.url === url),
  );

/** Where no member could be asked: every member that its runtime or any log names has ended on damaged data. */
function areAllLost(evidence: ClusterEvidence, member: MemberEvidence): boolean {
  if (areAllFound(evidence, member) && evidence.members.every(hasLostCopy)) return true;
  const roster = withoutPredecessors(rosterOf(evidence));
  if (evidence.verdict !== undefined || roster.length < 3) return false;
  const isSeen = (name: string): boolean => roster.some((peer) => peer.name === name);
  return foundersOf(member).every(isSeen) && roster.every(({ seen }) => hasLostCopy(seen));
}

/** `initial-cluster` does not tell: that of a cluster's first member often names only itself. */
export function countVoters({ listed, access, members }: ClusterEvidence, member: MemberEvidence): number | undefined {
  if (listed !== undefined) return listed.filter(({ isLearner }) => !isLearner).length;
  if (access.kind === "cluster-file") return members.length;
  const stored = member.data?.files?.voters.length ?? 0;
  if (stored > 0) return stored;
  const ofOther = members.find(({ data }) => data?.files?.voters.some(({ name }) => name === member.name) === true);
  if (ofOther !== undefined) return ofOther.data?.files?.voters.length;
  // A process that ends early has read only the first changes of the list.
  const served = new Set(eventsOf(member, "ready").map(({ run }) => run));
  const last = eventsOf(member, "voters").findLast(({ run }) => served.has(run));
  return last?.fields["voters"]?.split(" ").length;
}
