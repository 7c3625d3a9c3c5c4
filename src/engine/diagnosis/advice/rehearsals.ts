/** Repairs that would not work, and a restore that nobody has tried lately. */
import type { Rehearsal } from "../../../adapters/records/rehearsal.ts";
import { byHand, quorate, withBlank } from "../../../base/errors/advice.ts";
import type { Command } from "../../../base/errors/remedy.ts";
import { hasClusterFile, type Connection } from "../../../cluster-file/connection.ts";
import { siteOfCluster } from "../../../platforms/of-cluster.ts";
import { inWords, type Advice, type Draft } from "./advice.ts";

export interface AdvisedRehearsals {
  /** Milliseconds since the epoch. */
  readonly now: number;
  /** The last one of each repair; undefined: unknown. */
  readonly rehearsals?: readonly Rehearsal[] | undefined;
  /** Why they are unknown. */
  readonly rehearsalsError?: string | undefined;
  /** A backup is known that `restore` would choose. */
  readonly hasTestedBackup: boolean;
}

const source = "quorate's docs/rehearse.md";
const dayMs = 86_400_000;
const usualLimitMs = 30 * dayMs;

export const canRehearse = (connection: Connection): boolean =>
  hasClusterFile(connection) || connection.canRepair === true;

export function adviseOnRehearsals(connection: Connection, input: AdvisedRehearsals): Advice[] {
  const { rehearsals = [], rehearsalsError } = input;
  const drafts = [
    ...rehearsals.filter(({ wouldWork }) => !wouldWork).map((one) => failed(connection, one)),
    ...(rehearsalsError === undefined ? [] : [unknown(rehearsalsError)]),
    ...(canRehearse(connection) && input.hasTestedBackup ? unrehearsed(connection, input) : []),
  ];
  const site = siteOfCluster(connection);
  return drafts.map((draft) => inWords(draft, site));
}

export const failureText = ({ isInconclusive }: Rehearsal): string =>
  isInconclusive === true ? "is not fully tried" : "would not work";

/** The first obstacle, and how many follow. */
export function obstacleText({ obstacles: [first, ...more] }: Rehearsal): string {
  if (first === undefined) return "no obstacle is recorded";
  const member = first.member === undefined ? "" : `${first.member}: `;
  const others = more.length === 0 ? "" : `, and ${more.length} more`;
  return `${member}${first.message} (${first.code})${others}`;
}

function failed(connection: Connection, rehearsal: Rehearsal): Draft {
  const { repair, at, obstacles } = rehearsal;
  const name = repair === "recover" ? "recovery" : repair;
  const mend = byHand`${obstacles[0]?.next ?? "remove the obstacle"}`;
  const canRepeat = canRehearse(connection);
  return {
    id: "rehearsal-failed",
    // Where no rehearsal can replace this one, a warning would never end.
    severity: canRepeat ? "warn" : "note",
    what: `a ${name} ${failureText(rehearsal)}, as rehearsed at ${at.slice(0, 16)}Z: ${obstacleText(rehearsal)}`,
    why: `the repair ${rehearsal.isInconclusive === true ? "may" : "would"} meet the same obstacle when it is needed`,
    do: canRepeat ? [mend, byHand`repeat ${commandToRepeat(connection, rehearsal)}`] : [mend],
    source,
  };
}

function commandToRepeat({ members, here }: Connection, { repair, subject }: Rehearsal): Command {
  if (repair !== "rebuild") return quorate(repair, "--rehearse");
  // On this machine, the connection has endpoints in place of the members' names.
  const isMember = subject !== undefined && (here !== undefined || members.some(({ name }) => name === subject));
  return isMember ? quorate(repair, subject, "--rehearse") : withBlank(quorate(repair, "MEMBER", "--rehearse"));
}

const unknown = (error: string): Draft => ({
  id: "rehearsal-unknown",
  severity: "note",
  what: `the last rehearsals cannot be read: ${error}`,
  why: "a repair that would not work is not reported",
  do: "make the record readable, or remove it: it has only the last results",
  source,
});

/** Only notes, so that the exit code does not depend on whether anybody rehearses. */
function unrehearsed({ backup }: Connection, { rehearsals, now }: AdvisedRehearsals): Draft[] {
  if (rehearsals === undefined) return [];
  const last = rehearsals.find(({ repair }) => repair === "restore");
  const ageMs = last === undefined ? Infinity : now - Date.parse(last.at);
  if (last?.wouldWork === false || ageMs <= Math.max(usualLimitMs, 2 * (backup?.rehearseEveryMs ?? 0))) return [];
  const what =
    last === undefined
      ? "no rehearsal of a restore is recorded on this machine"
      : `the last rehearsal of a restore was ${Math.floor(ageMs / dayMs)} days ago`;
  return [
    {
      id: "restore-unrehearsed",
      severity: "note",
      what,
      why: "a test restore checks the backup's data, but not that it can be put in place on these members",
      do: [byHand`run ${quorate("restore", "--rehearse")}, which stops no member`],
      source,
    },
  ];
}
