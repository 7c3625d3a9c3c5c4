/** Finds out which case a cluster is in. Changes nothing. */
import { healthDeadline } from "../observe/health.js";
import { servingIn } from "../observe/observation.js";
import { isLive, isVoter, quorumOf } from "../observe/quorum.js";
import type { World } from "../world/world.js";
import { unclear, type Diagnosed, type Diagnosis } from "./diagnosis.js";
import { obstacles } from "./obstacles.js";
import { membersOf, ranked } from "./rank.js";
import { savedRevision } from "./saved-revision.js";
import type { Situation } from "./situation.js";
import { surveySurvivors } from "./survey-survivors.js";
import { isUsable } from "./survivor.js";
import { nameOfEntry } from "./voters.js";
import { withQuorum } from "./with-quorum.js";
import { withoutQuorum } from "./without-quorum.js";

/** @throws QuorateError E_HOST_* when a host fails while its files are read, E_SNAPSHOT */
export async function diagnose(situation: Situation, world: World): Promise<Diagnosed> {
  const blocked = obstacles(situation);
  const plain =
    blocked.length > 0
      ? unclear("The members were not surveyed.", ...blocked)
      : (oldMembers(situation) ?? unfinished(situation));
  if (plain !== undefined) return { diagnosis: plain, survivors: [] };
  const { survivors, split } = await surveySurvivors(situation, world);
  if (situation.hasQuorum) return { survivors, diagnosis: withQuorum(situation, survivors, split) };
  const saved = await savedRevision(world, situation.facts.formed);
  const [first] = ranked(survivors.filter(isUsable));
  const voters = (first === undefined ? [] : membersOf(first))
    .filter(({ isLearner }) => !isLearner)
    .map(async (entry) => ({
      ...entry,
      name: nameOfEntry(situation, survivors, entry),
      answers: await world.cluster.peerServes(entry.peerUrls[0] ?? "", healthDeadline),
    }));
  return { survivors, diagnosis: withoutQuorum({ ...situation, saved }, survivors, await Promise.all(voters), split) };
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
      next: "restore the access to its host, or switch it off",
    }));
  return { case: "old-members", summary, members, objections };
}

function unfinished({ facts, hasQuorum, options }: Situation): Diagnosis | undefined {
  const { recovery } = facts;
  if (recovery === undefined || recovery.phase === "done" || !hasQuorum) return undefined;
  const summary = `The recovery from ${recovery.survivor} is unfinished.`;
  const voters = Object.values(facts.members).filter(isVoter);
  const isAlone = voters.length === 1 && facts.members[recovery.survivor]?.leader === true;
  const objection = {
    code: "E_QUORUM_ALIVE",
    member: undefined,
    next: "run `quorate stop`, and the same command again",
  } as const;
  if ((recovery.phase === "begun" && !isAlone) || options.startOver === true)
    return unclear(summary, { ...objection, message: "members have a leader, so no survivor can be chosen" });
  if (voters.filter(({ serving }) => serving === "yes").length < quorumOf(voters.length))
    return unclear(summary, { ...objection, message: "a member has a leader, but too few answer", passing: true });
  const record = { ...recovery, ...(options.bumpRevision === 0n && { bumpTo: "0" }) };
  return { case: "unfinished", summary: `${summary} It is continued.`, members: [], record };
}
