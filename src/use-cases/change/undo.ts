/**
 * Undoing a run, by means of the cluster file that was applied before it. Every run records the text of its file. The
 * plan leads from the present state to that file, so it keeps the quorum like any other.
 */
import { byHand, quorate } from "../../base/errors/advice.js";
import { QuorateError } from "../../base/errors/errors.js";
import type { World } from "../../world/world.js";
import { applied, runNamed } from "../inspect/log.js";
import { parseJournal } from "../../engine/apply/journal.js";

export interface PastRun {
  readonly run: string;
  /** What the operator typed. */
  readonly command: string;
  /** Text of the cluster file that the run applied. */
  readonly file: string;
}

export interface WayBack {
  /** The run whose cluster file is to be applied again. */
  readonly past: PastRun;
  /** The runs that this undoes, oldest first. */
  readonly undone: readonly PastRun[];
}

/**
 * Find the cluster file from before a run. To undo the run, plan and apply that file.
 * @param runName name of the run or the beginning of it; "" for the last run that changed the cluster file
 * @throws QuorateError E_NO_RUN; E_NO_WAY_BACK when the records have no earlier cluster file
 */
export async function wayBack({ ledger }: World, runName: string): Promise<WayBack> {
  const names = await ledger.runs();
  const all = await Promise.all(names.map(async (run) => pastOf(run, await ledger.read(run))));
  const pasts = all.filter((past) => past !== undefined);
  const last = pasts.findLast(({ file }, index) => file !== pasts[index - 1]?.file)?.run;
  const name = runNamed(runName === "" ? names.filter((one) => one === last) : names, runName);
  const before = pasts.filter(({ run }) => run < name).at(-1);
  if (before !== undefined) return { past: before, undone: pasts.filter(({ run }) => run >= name) };
  throw new QuorateError("E_NO_WAY_BACK", `no cluster file from before ${name} is on record`, {
    where: name,
    remedies: [byHand`change the cluster file by hand, and see ${quorate("plan")}`],
  });
}

/**
 * The first run since the last one that came to its end. To undo it leads back to a cluster file that has worked.
 * @returns undefined when there is none, or when the last run has applied that same file
 */
export async function firstUnfinishedRun({ ledger }: World): Promise<string | undefined> {
  const unfinished: PastRun[] = [];
  for (const run of (await ledger.runs()).toReversed()) {
    const journal = await ledger.read(run);
    const past = pastOf(run, journal);
    if (past === undefined) continue;
    const end = parseJournal(journal, run).find((event) => event.type === "run-finished");
    if (end?.outcome === "done" || end?.outcome === "degraded")
      return past.file === unfinished[0]?.file ? undefined : unfinished.at(-1)?.run;
    unfinished.push(past);
  }
  return undefined;
}

function pastOf(run: string, journal: string): PastRun | undefined {
  const { command, file } = applied(journal) ?? {};
  return command === undefined || file === undefined ? undefined : { run, command, file };
}
