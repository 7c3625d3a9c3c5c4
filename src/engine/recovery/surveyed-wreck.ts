/** The members' states as the survey of their files shows them, for the triage. Pure. */
import { promotedBy } from "../../adapters/etcd/wal/member-changes.ts";
import { addressIn, isIpHost } from "../../cluster-file/any-address.ts";
import { wasFound } from "../../cluster-file/target.ts";
import { isUsable, type Damage } from "../copies/copy.ts";
import { judgeCopies } from "../copies/judge-copies.ts";
import { completeAmong, mostRevisionOf } from "../copies/rank.ts";
import { factsAbout } from "../observe/facts.ts";
import { readListing } from "../observe/member-list.ts";
import { reachableHost, servingIn } from "../observe/observation.ts";
import { quorumOf } from "../observe/quorum.ts";
import type { MemberState, TriagedMember, Wreck } from "../triage/wreck.ts";
import { isRunning, type Situation } from "./situation.ts";
import { isSalvageable, type Salvageable, type Survivor } from "./survivor.ts";
import { isSaidGone, type Voter } from "./voters.ts";
import { cannotStart } from "./unwritable-members.ts";

const statesByDamage: Readonly<Partial<Record<Damage["kind"], MemberState>>> = {
  "lost-disk": "empty",
  "founded-anew": "empty",
  "never-started": "empty",
  misplaced: "other-history",
  forked: "other-history",
  removed: "other-history",
};

const stateOf = ({ kind }: Damage): MemberState => statesByDamage[kind] ?? "damaged";

export function wreckWithQuorum(situation: Situation, survivors: readonly Survivor[]): Wreck {
  const members = Object.entries(situation.facts.members).map(([name, facts]): TriagedMember => {
    const { listed, learner, membership } = facts;
    const isUnstarted = listed === "unstarted" && wasFound(situation.spec);
    const survivor = survivors.find((one) => one.name === name && isRepairable(situation, name));
    const seat = listed === "absent" ? "none" : learner ? "learner" : "voter";
    const isOutvoted = facts.serving === "yes" && survivor?.damage?.kind === "differing-data";
    if (survivor !== undefined) return { name, seat, isOutvoted, state: besideQuorum(situation, survivor, survivors) };
    // No repair can change such a member, whatever its entry is.
    if (facts.serving === "yes") return { name, seat: "voter", state: "serving" };
    const isGivenUp = membership === "former" || (membership === "unexpected" && learner);
    return { name, seat, isUnstarted, state: isGivenUp ? "gone" : "unreached" };
  });
  if (!hasBegunAgain(situation)) return { members, hasQuorum: true };
  return { members: members.map((member) => ({ ...member, state: "empty" })), hasQuorum: false };
}

/** Every member serves, and none has a key, although their last backup has. */
function hasBegunAgain({ spec, observation }: Situation): boolean {
  const { source, revision = 0 } = spec.memberList ?? {};
  const blank = servingIn(observation.etcd).filter(({ status }) => status.revision <= 1n);
  return source === "backup" && revision > 1 && blank.length === spec.members.length;
}

/** Only kubeadm can give a node a manifest. */
export function isRepairable({ facts, observation }: Situation, name: string): boolean {
  const { membership, reachable } = facts.members[name] ?? {};
  return (
    membership === "desired" && reachable === "yes" && reachableHost(observation, name)?.node?.manifest !== "absent"
  );
}

function besideQuorum(situation: Situation, one: Survivor, all: readonly Survivor[]): MemberState {
  const trouble = troubleOf(situation, one, all);
  const serves = factsAbout(situation.facts, one).serving === "yes";
  if (trouble !== undefined && !(trouble.kind === "stuck-learner" && serves)) return stateOf(trouble);
  if (isStartable(situation, one)) return "stopped";
  return serves ? "serving" : "waiting";
}

const isStartable = (situation: Situation, one: Survivor): boolean => isUsable(one) && !isRunning(situation, one.name);

/** Why a member beside a quorum needs the data of the others. */
export function troubleOf(situation: Situation, one: Survivor, all: readonly Survivor[]): Damage | undefined {
  const own = ownTroubleOf(situation, one);
  if (own !== undefined || factsAbout(situation.facts, one).corrupt !== true) return own;
  // The alarm may name the wrong member, so it counts only when the data shows nothing else to do.
  const hasOtherWork = all
    .filter(({ name }) => isRepairable(situation, name))
    .some((other) => ownTroubleOf(situation, other) !== undefined || isStartable(situation, other));
  return hasOtherWork
    ? undefined
    : { kind: "suspected", detail: "a CORRUPT alarm names it, so all writes are rejected" };
}

function ownTroubleOf({ spec, facts, observation }: Situation, one: Survivor): Damage | undefined {
  const { listed, learner, serving, caughtUp } = factsAbout(facts, one);
  if (listed === "absent") return { kind: "removed", detail: "the member list does not have it" };
  if (!learner && listed === "unstarted" && serving !== "yes" && wasFound(spec))
    return { kind: "never-started", detail: "it counts for the quorum all the same" };
  if (learner) {
    const ofServing = caughtUp === "yes" ? "it was never promoted" : "it has not caught up";
    return { kind: "stuck-learner", detail: serving === "yes" ? ofServing : "it does not serve" };
  }
  const { known, ids } = readListing(spec, observation);
  if (one.damage !== undefined || one.id === undefined || !known || ids.has(one.id)) return one.damage;
  return { kind: "removed", detail: `its data has the ID ${one.id}, and the member list has another for it` };
}

/** No host that was reached has data of the cluster, so there were no files to survey. */
export const wreckWithoutData = ({ spec, facts }: Situation): Wreck => ({
  members: spec.members.map((member): TriagedMember => ({
    name: member.name,
    seat: "voter",
    state: factsAbout(facts, member).reachable === "yes" ? "empty" : "unreached",
  })),
  hasQuorum: false,
});

/**
 * It names no backup: whoever calls `recover` has chosen the members' data, and is told when a backup has more.
 * @param voters by the member list of the most advanced survivor; empty when there is none
 */
export function wreckWithoutQuorum(
  situation: Situation,
  survivors: readonly Survivor[],
  voters: readonly Voter[],
): Wreck {
  const candidates = judgeCopies(survivors).ranking.filter(isSalvageable);
  const sound = soundVoters(candidates, voters);
  const names = new Set([...sound, ...voters, ...situation.spec.members].map(({ name }) => name));
  const members = [...names].map((name): TriagedMember => {
    const voter = voters.find((one) => one.name === name);
    const survivor = survivors.find((one) => one.name === name);
    const seat = voter !== undefined || voters.length === 0 ? "voter" : "none";
    if (sound.some((one) => one === survivor))
      return { name, seat, state: isRunning(situation, name) || voter?.answers === true ? "waiting" : "stopped" };
    if (survivor === undefined || situation.facts.members[name]?.reachable !== "yes")
      return { name, seat, state: isSaidGone(situation, name, voter) ? "gone" : "unreached" };
    return { name, seat, state: survivor.damage === undefined ? "other-history" : stateOf(survivor.damage) };
  });
  const [best] = candidates;
  // A single member has no peer to lose, so a rehearsal supposes that it does not start on its own files.
  const isSupposedOfOne = situation.isSupposed === true && voters.length === 1;
  return {
    members,
    hasQuorum: false,
    bestCopy: best && { name: best.name, mostRevision: Number(mostRevisionOf(best)) },
    isRestartUnsafe:
      isSupposedOfOne || isDecided(situation) || whyNoRestart(situation, candidates, voters) !== undefined,
  };
}

export const soundVoters = (candidates: readonly Salvageable[], voters: readonly Voter[]): Salvageable[] =>
  candidates.filter((one) => isUsable(one) && voters.some(({ id }) => id === one.id));

/** A recovery has begun, and the old members must not form their cluster again. */
export function isDecided({ facts, options }: Situation): boolean {
  const phase = facts.recovery?.phase ?? "done";
  return phase === "begun" || (phase !== "done" && options.startOver === true);
}

/** What speaks against a start of the sound voters. */
export function whyNoRestart(
  situation: Situation,
  candidates: readonly Salvageable[],
  voters: readonly Voter[],
): "too-few" | "unwritable" | "moved" | "no-election" | "incomplete" | undefined {
  const sound = soundVoters(candidates, voters);
  if (sound.length < quorumOf(voters.length)) return "too-few";
  if (sound.filter(({ name }) => !cannotStart(situation, name)).length < quorumOf(voters.length)) return "unwritable";
  if (sound.filter((one) => !hasMoved(situation, one, voters)).length < quorumOf(voters.length)) return "moved";
  if (!canElect(situation, sound, voters)) return "no-election";
  return sound.some((one) => one === completeAmong(candidates)) ? undefined : "incomplete";
}

/** Its owner has given it another peer URL, and its peers dial an IP address that its host no longer has. */
function hasMoved({ spec, observation }: Situation, { name, id }: Salvageable, voters: readonly Voter[]): boolean {
  const voter = voters.find((one) => one.id === id);
  const own = spec.members.find((member) => member.name === name)?.peer.address;
  const addresses = reachableHost(observation, name)?.addresses ?? [];
  if (!wasFound(spec) || voters.length === 1 || voter?.answers !== false || addresses.length === 0) return false;
  const dialled = voter.peerUrls.map((url) => addressIn(url).host);
  return dialled.every((host) => isIpHost(host) && host !== own && !addresses.includes(host));
}

/**
 * etcd syncs the commit index only with the next entry. So members that were killed right after a promotion take that
 * voter for a learner at their start, until a quorum of the other voters commits the promotion again.
 */
function canElect({ facts }: Situation, sound: readonly Salvageable[], voters: readonly Voter[]): boolean {
  if (sound.some(({ name }) => facts.members[name]?.serving === "yes")) return true;
  return sound.some(({ log }) => {
    const forgotten = log.changes.filter(({ index }) => index > log.commit);
    const promoted = forgotten.flatMap((change) => promotedBy(change) ?? []);
    const electors = voters.filter(({ id }) => !promoted.includes(id));
    if (electors.length === 0) return true;
    return electors.filter(({ id }) => sound.some((one) => one.id === id)).length >= quorumOf(electors.length);
  });
}
