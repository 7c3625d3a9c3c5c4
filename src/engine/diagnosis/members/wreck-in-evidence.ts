/** What the triage needs to know, as far as the evidence shows it. Pure. */
import type { Copy } from "../../copies/copy.ts";
import { judgeCopies } from "../../copies/judge-copies.ts";
import { mostRevisionOf } from "../../copies/rank.ts";
import { quorumOf } from "../../observe/quorum.ts";
import { triage, type Triage } from "../../triage/triage.ts";
import type { TriagedMember, Wreck } from "../../triage/wreck.ts";
import { copyOf } from "../copies-in.ts";
import type { ClusterEvidence, MemberEvidence } from "../evidence/cluster-evidence.ts";
import { wasForced } from "../judges/copies.ts";
import { isAbsent, isServing, lastingEnd } from "../judges/ending/runs.ts";
import { hasNothingLeft } from "../judges/ending/salvage.ts";
import { isLed, lacksData } from "../judges/of-observed.ts";
import { rosterOf, type Peer } from "../judges/peers/roster.ts";
import { areAllKnown, oncePerEvidence } from "./list-in-evidence.ts";
import { hasBegunEmpty, stateIn } from "./state-in-evidence.ts";

export const wreckIn: (evidence: ClusterEvidence) => Wreck = oncePerEvidence((evidence) => {
  const examined = examinedWreck(evidence);
  return evidence.surveyed === undefined ? examined : withSurvey(examined, evidence.surveyed, statesIn(evidence));
});

export const triageOf = (evidence: ClusterEvidence): Triage => triage(wreckIn(evidence));

export interface Seated extends TriagedMember {
  readonly seen: MemberEvidence;
}

/** Each member with its state by the examination, in the order of their names. */
export const statesIn: (evidence: ClusterEvidence) => readonly Seated[] = oncePerEvidence((evidence) =>
  seatedIn(evidence).toSorted((a, b) => a.name.localeCompare(b.name, "en", { numeric: true })),
);

const servesAsVoter = ({ state, seat }: TriagedMember): boolean => state === "serving" && seat === "voter";

/** A member names its leader for an election timeout or two after the quorum is lost. */
function isQuorumSeen(members: readonly TriagedMember[], seated: readonly Seated[]): boolean {
  const isDown = ({ name, state }: TriagedMember): boolean =>
    state !== "serving" && seated.some((one) => one.name === name && hasExited(one.seen));
  const voters = members.filter(({ seat }) => seat === "voter");
  return voters.some(servesAsVoter) && voters.filter((voter) => !isDown(voter)).length >= quorumOf(voters.length);
}

/** Only its host can tell: a log file may be old, and a member that does not answer quorate may still vote. */
const hasExited = (member: MemberEvidence): boolean =>
  isAbsent(member) || (member.host?.state === "reached" && !isServing(member) && lastingEnd(member) !== undefined);

/** No member was asked, and those of which nothing is known may be a quorum. Advice then names this as its condition. */
export function isQuorumSupposed(evidence: ClusterEvidence): boolean {
  if (evidence.members.some(({ api }) => api !== undefined)) return false;
  const voters = statesIn(evidence).filter(({ seat }) => seat === "voter");
  const mayServe = voters.filter(({ state }) => state === "waiting" || state === "unreached");
  return !areAllKnown(evidence) || mayServe.length >= quorumOf(voters.length);
}

function examinedWreck(evidence: ClusterEvidence): Wreck {
  const { lastBackup, listed } = evidence;
  const seated = statesIn(evidence);
  const hasQuorum = isQuorumSeen(seated, seated) || isQuorumSupposed(evidence);
  const best = hasQuorum ? undefined : bestCopyAmong(seated, evidence);
  const isSameHistory = lastBackup?.clusterId !== undefined && lastBackup.clusterId === best?.clusterId;
  return {
    members: seated.map(({ seen: _seen, ...member }) => member),
    hasQuorum,
    bestCopy: best && { name: best.name, mostRevision: best.log && Number(mostRevisionOf(best)) },
    // The list is that of a member which has thrown the others out, and they have not agreed.
    isForked:
      listed?.length === 1 &&
      seated.length > 1 &&
      seated.some(({ seen }) => isLed(seen) && wasForced(seen)) &&
      seated.some(hasOwnWrites),
    backup: lastBackup && { revision: isSameHistory ? lastBackup.revision : undefined },
  };
}

const hasOwnWrites = ({ state }: Seated): boolean => state === "other-history";

/** The name under which the triage and the repairs know the member that this process is. */
export const listedNameOf = (evidence: ClusterEvidence, member: MemberEvidence): string =>
  statesIn(evidence).find(({ seen }) => seen === member)?.name ?? member.name;

function seatedIn(evidence: ClusterEvidence): Seated[] {
  const roster = rosterOf(evidence);
  const unlisted = evidence.members.filter((member) => !roster.some(({ seen }) => seen === member));
  const listed = roster.map((peer): Seated => {
    const entry = evidence.listed?.find(({ id }) => id === peer.id);
    const seen = processOf(peer, unlisted);
    return {
      ...described(evidence, seen),
      name: peer.name,
      seat: peer.isLearner ? "learner" : "voter",
      isUnstarted: entry?.clientUrls.length === 0,
    };
  });
  // An endpoint that leads to no listed member is none.
  const placed = unlisted.filter(
    (one) => (one.host ?? one.service ?? one.data ?? one.log) !== undefined && !listed.some(({ seen }) => seen === one),
  );
  return [...listed, ...placed.map((seen): Seated => ({ ...described(evidence, seen), seat: "none" }))];
}

/** A process that serves another cluster is known by its address, and only its settings have the listed name. */
function processOf({ seen, name, url }: Peer, unlisted: readonly MemberEvidence[]): MemberEvidence {
  const isAt = ({ settings = {} }: MemberEvidence): boolean =>
    settings["name"] === name || (url !== undefined && settings["initial-advertise-peer-urls"] === url);
  return seen.host === undefined && !isLed(seen) ? (unlisted.find(isAt) ?? seen) : seen;
}

function described(evidence: ClusterEvidence, seen: MemberEvidence): Omit<Seated, "seat"> {
  const state = stateIn(evidence, seen);
  const isRead = seen.data?.files !== undefined || seen.api?.state === "serving";
  const mayHaveCopy =
    state === "waiting" ||
    state === "other-history" ||
    (state === "damaged" && !hasNothingLeft(seen)) ||
    // etcd takes a directory without a WAL for empty, although a database may be in it.
    (state === "empty" && !lacksData(seen) && !hasBegunEmpty(evidence, seen));
  return {
    name: seen.name,
    seen,
    state,
    isUnread: mayHaveCopy && !isRead,
    isOutvoted: state === "damaged" && isLed(seen),
  };
}

function bestCopyAmong(seated: readonly Seated[], evidence: ClusterEvidence): Copy | undefined {
  const holders = seated.filter(({ state, seen }) => state !== "empty" && seen.compared?.isFromBeforeRecovery !== true);
  return judgeCopies(holders.map(({ name, seen }) => ({ ...copyOf(seen, evidence), name }))).ranking[0];
}

/** The survey has read every file, but no log and no backup. So it cannot clear a member that these have condemned. */
function withSurvey(examined: Wreck, surveyed: Wreck, seated: readonly Seated[]): Wreck {
  const members = examined.members.map((member): TriagedMember => {
    const read = surveyed.members.find(({ name }) => name === member.name);
    if (read === undefined || read.state === "gone") return member;
    const isCondemned = ["damaged", "empty", "other-history"].includes(member.state);
    return { ...member, isUnread: false, isOutvoted: read.isOutvoted, state: isCondemned ? member.state : read.state };
  });
  const hasQuorum = isQuorumSeen(members, seated);
  const { bestCopy, isRestartUnsafe } = surveyed.hasQuorum ? examined : surveyed;
  return { ...examined, members, hasQuorum, bestCopy, isRestartUnsafe };
}
