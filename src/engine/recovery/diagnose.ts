/** Finds out which case a cluster is in. Changes nothing. */
import type { ListedMember } from "../../adapters/etcd/cluster.ts";
import { adviceWord, again, byHand, quorate } from "../../base/errors/advice.ts";
import { wasFound } from "../../cluster-file/target.ts";
import { adviceFor } from "../../platforms/of-cluster.ts";
import { judgeCopies } from "../copies/judge-copies.ts";
import { completeAmong, membersOf } from "../copies/rank.ts";
import { saysNoLeader } from "../observe/failed-request.ts";
import { healthDeadline } from "../observe/health.ts";
import { servingIn } from "../observe/observation.ts";
import { isLive, isVoter, quorumOf } from "../observe/quorum.ts";
import { isFenced, withdrawn, type RecoveryRecord } from "../observe/recovery-record.ts";
import type { World } from "../../world/world.ts";
import { deniedData } from "./denied-data.ts";
import { unclear, type Diagnosed, type Diagnosis, type Objection } from "./diagnosis.ts";
import { askAboutFork } from "./forks.ts";
import { obstacles } from "./obstacles.ts";
import { savedRevision } from "./saved-revision.ts";
import { isShutOut } from "./shut-out.ts";
import type { Situation } from "./situation.ts";
import { surveySurvivors, type Surveyed } from "./survey-survivors.ts";
import { wreckWithoutData } from "./surveyed-wreck.ts";
import { isSalvageable, type Survivor } from "./survivor.ts";
import { isSaidGone, nameOfEntry, type Voter } from "./voters.ts";
import { withQuorum } from "./with-quorum.ts";
import { withoutQuorum } from "./without-quorum.ts";
import { findUnheard } from "../observe/unheard-peers.ts";
import { neverFormed } from "./never-formed.ts";
import { readListing } from "../observe/member-list.ts";
import { isReadInPart } from "./read-lone-copy.ts";

/** @throws QuorateError E_HOST_* when a host fails while its files are read, E_SNAPSHOT */
export async function diagnose(situation: Situation, world: World): Promise<Diagnosed> {
  const denied = deniedData(situation);
  if (denied !== undefined) return { diagnosis: denied, survivors: [] };
  const blocked = obstacles(situation);
  if (blocked.length > 0) {
    const diagnosis = unclear("The members were not surveyed.", ...blocked);
    const hasNoData = situation.facts.formed === "no";
    return { diagnosis: hasNoData ? { ...diagnosis, wreck: wreckWithoutData(situation) } : diagnosis, survivors: [] };
  }
  const plain =
    behindFence(situation, world) ?? oldMembers(situation) ?? unfinished(situation) ?? neverFormed(situation);
  if (plain !== undefined) return { diagnosis: plain, survivors: [] };
  if (!situation.hasQuorum) openWaysToPeers(situation, world);
  const [{ survivors, split, fork }, saved] = await Promise.all([
    surveyAll(situation, world),
    situation.hasQuorum ? 0n : savedRevision(world, situation.facts.formed),
  ]);
  const unknown = survivors.flatMap((one) => unknownFormat(situation, one));
  if (unknown.length > 0) return { survivors, diagnosis: unclear("Not all data could be judged.", ...unknown) };
  if (fork !== undefined) return { survivors, diagnosis: askAboutFork(situation, fork) };
  if (situation.hasQuorum) return { survivors, diagnosis: withQuorum(situation, survivors, split) };
  const candidates = judgeCopies(survivors).ranking.filter(isSalvageable);
  const first = completeAmong(candidates) ?? candidates[0];
  const voters = (first === undefined ? [] : membersOf(first))
    .filter(({ isLearner }) => !isLearner)
    .map((entry) => dialVoter(situation, world, { ...entry, name: nameOfEntry(situation, survivors, entry) }));
  const diagnosis = withoutQuorum({ ...situation, saved }, survivors, await Promise.all(voters), split);
  // Every other repair starts etcd on the files as they are, so it depends on all of them.
  const needsAllFiles = diagnosis.choice === undefined && survivors.some(isReadInPart);
  return needsAllFiles ? diagnose({ ...situation, readsBriefly: false }, world) : { survivors, diagnosis };
}

/** The logins for `dialVoter` go on while the files are read. It meets their failures itself. */
function openWaysToPeers({ spec }: Situation, world: World): void {
  for (const { peer } of spec.members)
    void world.peerThrough?.({ host: peer.address, port: peer.port }).catch(() => undefined);
}

async function dialVoter({ spec, facts, observation }: Situation, world: World, entry: ListedMember): Promise<Voter> {
  const { cluster } = world;
  const urls = servingIn(observation.etcd).flatMap(
    ({ name, url }) => url ?? spec.members.find((one) => one.name === name)?.client.url ?? [],
  );
  const member = spec.members.find(({ name }) => name === entry.name);
  const own = member?.peer.url;
  const hasOtherUrl = wasFound(spec) && own !== undefined && !entry.peerUrls.includes(own);
  const [answers, answersElsewhere, unheard] = await Promise.all([
    cluster.peerServes(entry.peerUrls[0] ?? "", healthDeadline),
    hasOtherUrl && cluster.peerServes(own, healthDeadline),
    facts.members[entry.name]?.reachable === "yes" ? [] : findUnheard(world, urls, [entry.id]),
  ]);
  const voter = { ...entry, answers, ...(answersElsewhere && { answersElsewhere }), isUnheard: unheard.length > 0 };
  const { reachable, serving } = facts.members[entry.name] ?? {};
  const isSilent = serving !== "yes" && !saysNoLeader(observation.etcd[entry.name]);
  const restsOnPeerPort = member !== undefined && reachable === "yes" && isSilent && (answers || answersElsewhere);
  return restsOnPeerPort && (await isShutOut(member, world)) ? { ...voter, isShutOut: true } : voter;
}

/** A database that has lost pages may lack old keys, which even a stale one has. So it is the last resort. */
async function surveyAll(situation: Situation, world: World): Promise<Surveyed> {
  const surveyed = await surveySurvivors(situation, world);
  const { survivors } = surveyed;
  const mayBeMended = ({ damage }: Survivor): boolean =>
    damage?.kind === "damaged-database" || damage?.kind === "truncated-database";
  const isLastResort = !situation.hasQuorum && !survivors.some(isSalvageable) && survivors.some(mayBeMended);
  return isLastResort ? surveySurvivors({ ...situation, mends: true, readsBriefly: false }, world) : surveyed;
}

/** Data that this release cannot read may be sound, and the newest there is. */
function unknownFormat({ spec }: Situation, { name, damage }: Survivor): Objection[] {
  if (damage?.kind !== "unknown-format") return [];
  const advice = adviceFor(
    spec,
    byHand`use a newer quorate, or run ${quorate("restore")}; to give this data up, add --replace-data ${adviceWord(name)}`,
  );
  return [{ code: "E_DATA_FORMAT", member: name, message: `the data of ${name} has an unknown format`, ...advice }];
}

function behindFence({ facts: { recovery } }: Situation, world: World): Diagnosis | undefined {
  if (recovery === undefined || recovery.phase === "done" || !isFenced(recovery) || world.checkFence !== undefined)
    return undefined;
  const message = "its members may be behind the fence";
  const objection = {
    code: "E_FENCE",
    member: undefined,
    message,
    next: "pass a `World` that was opened with the option `behindFence`, which reaches members that are closed to clients",
  } as const;
  return { ...unclear(`The recovery from ${recovery.survivor} is unfinished.`, objection), needsFence: true };
}

function oldMembers({ facts, observation }: Situation): Diagnosis | undefined {
  const back = Object.entries(facts.members).filter(([, member]) => member.old === true && isLive(member));
  const members = back.map(([name]) => name);
  if (members.length === 0) return undefined;
  const led = servingIn(observation.etcd).find(({ name, status }) => members.includes(name) && status.leaderId !== "0");
  const second =
    led &&
    `They form a second cluster, at revision ${led.status.revision}: what clients wrote there is not in the recovered one. `;
  const summary = `Members from before the recovery run again: ${members.join(", ")}. ${second ?? ""}They are stopped, and their data is kept.`;
  const objections = back
    .filter(([, { reachable }]) => reachable !== "yes")
    .map(([member]) => ({
      ...{ code: "E_SECOND_CLUSTER" as const, member, message: `${member} serves, and its host cannot be reached` },
      next: "make its host reachable, or switch it off",
    }));
  return { case: "old-members", summary, members, objections };
}

function unfinished(situation: Situation): Diagnosis | undefined {
  const { spec, facts, hasQuorum, options } = situation;
  const { recovery } = facts;
  if (recovery === undefined || recovery.phase === "done") return undefined;
  const summary = `The recovery from ${recovery.survivor} is unfinished.`;
  const isTooLate = options.exact === true && recovery.exact !== true;
  const remark = isTooLate ? " Its data is made already, so --exact changes nothing." : "";
  const continued = { case: "unfinished", summary: `${summary} It is continued.${remark}`, members: [] } as const;
  const { staged, data } = facts.members[recovery.survivor] ?? {};
  const isBeforeStart =
    recovery.phase === "alone" && !isFenced(recovery) && (staged === recovery.copy || data === "ours");
  if (!hasQuorum) return isBeforeStart && options.startOver !== true ? { ...continued, record: recovery } : undefined;
  const voters = Object.values(facts.members).filter(isVoter);
  const isAlone = isFenced(recovery) && voters.length === 1 && facts.members[recovery.survivor]?.leader === true;
  const objection = { code: "E_QUORUM_ALIVE", member: undefined } as const;
  const message = "members have a leader, so no survivor can be chosen";
  if (recovery.phase === "begun" && !isAlone) return needless(situation, recovery);
  if (options.startOver === true) {
    const finishing = byHand`the data is recovered, and clients may have written to it; ${quorate("recover")} does the rest`;
    return unclear(summary, { ...objection, message, ...adviceFor(spec, finishing) });
  }
  if (voters.filter(({ serving }) => serving === "yes").length < quorumOf(voters.length))
    return unclear(summary, {
      ...objection,
      message: "a member has a leader, but too few answer",
      passing: true,
      ...adviceFor(spec, byHand`make the members' client ports reachable from here`, again),
    });
  const skipsBump = isFenced(recovery) && options.bumpRevision === 0n;
  return { ...continued, record: skipsBump ? { ...recovery, bumpTo: "0" } : recovery };
}

/** The old quorum has returned. Only the survivor's own record shows whether its data was exchanged. */
function needless(situation: Situation, recovery: RecoveryRecord): Diagnosis {
  const { spec, facts, observation } = situation;
  const { survivor } = recovery;
  const found = `A recovery from ${survivor} was begun, and the members have their quorum again.`;
  const withdrawal = (text: string, removes: readonly string[]): Diagnosis => ({
    case: "unfinished",
    summary: `${found} ${text}`,
    members: [],
    withdrawn: withdrawn(recovery, removes),
  });
  if (facts.members[survivor]?.reachable === "yes") return withdrawal("It has changed no data, and is withdrawn.", []);
  if (isSaidGone(situation, survivor)) {
    const id = readListing(spec, observation).entries.get(survivor)?.id;
    const loss = `It is withdrawn. If ${survivor} has served the recovered data, what clients wrote there is lost.`;
    return withdrawal(loss, id === undefined ? [] : [id]);
  }
  return unclear(found, {
    code: "E_MAY_SERVE",
    member: survivor,
    message: `the host of ${survivor} cannot be reached, and may serve the recovered data as a second cluster`,
    next: `bring its host back; or make sure that it is switched off or destroyed, and add --gone ${adviceWord(survivor)}`,
  });
}
