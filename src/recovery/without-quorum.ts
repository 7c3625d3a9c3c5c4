/** The diagnosis of a cluster in which no member reports a leader. */
import { quorumOf } from "../observe/quorum.js";
import { choose } from "./choose.js";
import { stoppedMembers, unclear, type Diagnosis, type Objection } from "./diagnosis.js";
import { explainOrder, ranked } from "./rank.js";
import { isRunning, type Situation } from "./situation.js";
import { isUsable, type Survivor } from "./survivor.js";
import { doubtsAbout, type Voter } from "./voters.js";

/** @param voters by the member list of the most advanced survivor, with quorate's names */
export function withoutQuorum(
  situation: Situation,
  survivors: readonly Survivor[],
  voters: readonly Voter[],
  split: boolean,
): Diagnosis {
  const { spec, facts, options } = situation;
  const usable = ranked(survivors.filter(isUsable).filter((one) => voters.some(({ id }) => id === one.id)));
  const [first, second] = usable;
  const objection = (code: Objection["code"], message: string, next?: string): Objection => ({
    code,
    member: undefined,
    message,
    next,
  });
  const writing = survivors.filter((one) => one.writing).map(({ name }) => name);
  if (writing.length > 0) {
    const message = `the log of ${writing.join(", ")} grows, so there is a leader, although no member reports one to this machine`;
    return unclear("The cluster has a leader.", { ...objection("E_QUORUM_ALIVE", message), passing: true });
  }
  if (first === undefined)
    return unclear(
      "No member reports a leader.",
      objection("E_NO_SURVIVOR", "no voter that can be reached has data on which etcd could start"),
    );
  const needed = quorumOf(voters.length);
  const counted = `Voters with usable data: ${usable.length} of ${voters.length}, ${needed} needed.`;
  const phase = facts.recovery?.phase ?? "done";
  const isDecided = phase === "begun" || (phase !== "done" && options.startOver === true);
  const sound = usable.map(({ name }) => name);
  if (sound.length >= needed && !isDecided) {
    const stopped = sound.filter(
      (name) => !isRunning(situation, name) && !voters.some((one) => one.name === name && one.answers),
    );
    if (stopped.length > 0) return stoppedMembers(situation, stopped);
    const message = `${sound.join(", ")} run with usable data and are enough for a quorum: they cannot reach each other, or cannot be reached from here`;
    return unclear(counted, { ...objection("E_QUORUM_ALIVE", message), passing: true });
  }
  const chosen = usable.find(({ name }) => name === (options.from ?? first.name));
  if (chosen === undefined)
    return unclear(
      counted,
      objection(
        "E_NO_SURVIVOR",
        `--from ${options.from}: it is no voter with usable data`,
        `choose one of ${usable.map(({ name }) => name).join(", ")}`,
      ),
    );
  const objections = doubtsAbout(situation, survivors, voters);
  const lost = objections.length > 0 ? "The quorum may be lost." : "The quorum is lost.";
  const summary = `${isDecided ? "A recovery is unfinished." : lost} ${counted}`;
  const { peerUrls = [] } = voters.find(({ id }) => id === chosen.id) ?? {};
  if (!spec.members.some(({ name, peer }) => name === chosen.name && peerUrls.includes(peer.url))) {
    const message = `the cluster file does not have the survivor ${chosen.name} at ${peerUrls.join(", ")}`;
    objections.push(objection("E_NO_SURVIVOR", message, "put it back as it was, and change it after the recovery"));
  }
  if (split && options.from === undefined)
    objections.push(
      objection(
        "E_HASH_SPLIT",
        "the survivors' data differs at the same revision",
        "choose one with --from, or run `quorate restore`",
      ),
    );
  const why =
    chosen === first
      ? explainOrder(first, second)
      : `${chosen.name} is chosen with --from, although ${explainOrder(first, chosen)}`;
  return {
    case: "quorum-lost",
    summary,
    members: [],
    objections,
    ...choose(situation, chosen, why, survivors, voters),
  };
}
