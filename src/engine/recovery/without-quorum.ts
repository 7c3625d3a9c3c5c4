/** The diagnosis of a cluster in which no member reports a leader. */
import { adviceWord, byHand, namesText, quorate } from "../../base/errors/advice.ts";
import { adviceFor } from "../../platforms/of-cluster.ts";
import { judgeCopies } from "../copies/judge-copies.ts";
import { explainOrder } from "../copies/rank.ts";
import { quorumOf } from "../observe/quorum.ts";
import { triage, type Triage } from "../triage/triage.ts";
import { choose } from "./choose.ts";
import { stoppedMembers, unclear, type Diagnosis, type Objection } from "./diagnosis.ts";
import type { Situation } from "./situation.ts";
import { isDecided, soundVoters, whyNoRestart, wreckWithoutQuorum } from "./surveyed-wreck.ts";
import { isSalvageable, type Salvageable, type Survivor } from "./survivor.ts";
import { doubtsAbout, type Voter } from "./voters.ts";
import { cannotStart, doubtsAboutUnwritable, usualSurvivor } from "./unwritable-members.ts";

const objection = (code: Objection["code"], message: string, next?: string): Objection => ({
  code,
  member: undefined,
  message,
  next,
});

/** @param voters by the member list of the most advanced survivor, with quorate's names */
export function withoutQuorum(
  situation: Situation,
  survivors: readonly Survivor[],
  voters: readonly Voter[],
  split: boolean,
): Diagnosis {
  const writing = survivors.filter((one) => one.writing).map(({ name }) => name);
  if (writing.length > 0) {
    const message = `the log of ${writing.join(", ")} grows, so there is a leader, although no member reports one to this machine`;
    return unclear("The cluster has a leader.", { ...objection("E_QUORUM_ALIVE", message), passing: true });
  }
  const wreck = wreckWithoutQuorum(situation, survivors, voters);
  return { ...caseOf(triage(wreck), situation, { survivors, voters, split }), wreck };
}

interface Read {
  readonly survivors: readonly Survivor[];
  readonly voters: readonly Voter[];
  readonly split: boolean;
}

function caseOf(choice: Triage, situation: Situation, read: Read): Diagnosis {
  if (choice.kind === "start") return stoppedMembers(situation, choice.members);
  const candidates = judgeCopies(read.survivors).ranking.filter(isSalvageable);
  const [first, ...rest] = candidates;
  if (first === undefined) {
    const message = "no member that can be reached has a sound database, or a log with every write";
    return unclear("No member reports a leader.", objection("E_NO_SURVIVOR", message));
  }
  if (choice.kind === "wait") {
    const message = `${choice.members.join(", ")} run with usable data and are enough for a quorum: they cannot reach each other, or cannot be reached from here`;
    return unclear(countText(candidates, read.voters), { ...objection("E_QUORUM_ALIVE", message), passing: true });
  }
  // A question about hosts is shown with the recovery that its answer would allow.
  return recovery(situation, [first, ...rest], read);
}

const countText = (candidates: readonly Salvageable[], voters: readonly Voter[]): string =>
  `Voters with sound data: ${soundVoters(candidates, voters).length} of ${voters.length}, ${quorumOf(voters.length)} needed.`;

function recovery(
  situation: Situation,
  candidates: readonly [Salvageable, ...Salvageable[]],
  { survivors, voters, split }: Read,
): Diagnosis {
  const { spec, options } = situation;
  const [first] = candidates;
  const counted = countText(candidates, voters);
  const usual = usualSurvivor(situation, candidates, survivors);
  const chosen = candidates.find(({ name }) => name === (options.from ?? usual.name));
  if (chosen === undefined) {
    const next = `choose one of ${candidates.map(({ name }) => name).join(", ")}`;
    return unclear(
      counted,
      objection("E_NO_SURVIVOR", `--from ${options.from}: it has no data to continue from`, next),
    );
  }
  const objections = doubtsAbout(situation, survivors, voters);
  const lost = objections.length > 0 ? "The quorum may be lost." : "The quorum is lost.";
  const unwritable = candidates.map(({ name }) => name).filter((name) => cannotStart(situation, name));
  const why = whyNoRestart(situation, candidates, voters) ?? "too-few";
  if (why === "unwritable") objections.push(...doubtsAboutUnwritable(situation, unwritable));
  const behind = {
    "too-few": "",
    unwritable: ` ${namesText(unwritable)} cannot start on a disk that cannot be written.`,
    moved: " The member list has addresses that their hosts no longer have.",
    "no-election": " Their logs do not yet count one of them as a voter.",
    incomplete: ` They lack committed entries that ${first.name} has.`,
  }[why];
  const summary = `${isDecided(situation) ? "A recovery is unfinished." : lost} ${counted}${behind}`;
  if (!spec.members.some(({ name }) => name === chosen.name)) {
    const message = `the cluster file does not have the survivor ${chosen.name}`;
    objections.push(objection("E_NO_SURVIVOR", message, "put it back as it was, and change it after the recovery"));
  }
  if (split && options.from === undefined) {
    const advice = adviceFor(
      spec,
      byHand`choose one, for example the most advanced with --from ${adviceWord(first.name)}, or run ${quorate("restore")}`,
    );
    objections.push({ ...objection("E_HASH_SPLIT", "the survivors' data differs at the same revision"), ...advice });
  }
  return {
    case: "quorum-lost",
    summary,
    members: [],
    objections,
    ...choose(situation, chosen, whyChosen(chosen, usual, candidates, survivors), survivors, voters),
  };
}

function whyChosen(
  chosen: Salvageable,
  usual: Salvageable,
  [first, second]: readonly [Salvageable, ...Salvageable[]],
  survivors: readonly Survivor[],
): string {
  if (chosen === first) return explainOrder(first, second, survivors);
  if (chosen === usual) return `${chosen.name} has every key of ${first.name}, whose host cannot be written`;
  return `${chosen.name} is chosen with --from, although ${explainOrder(first, chosen, survivors)}`;
}
