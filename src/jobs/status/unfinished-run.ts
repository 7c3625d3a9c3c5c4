/** The last run from this machine, if it has not come to its end. */
import type { Ledger } from "../../adapters/records/ledger.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { parseJournal } from "../../engine/apply/journal.ts";
import type { ClusterVerdict, UnfinishedRun } from "../../engine/observe/verdict.ts";
import type { Outcome } from "../../engine/apply/events.ts";
import type { Goal } from "../../engine/plan/plan.ts";
import type { Clock } from "../../base/time/clock.ts";

export interface Records {
  readonly ledger?: Pick<Ledger, "runs" | "read"> | undefined;
  readonly clock: Pick<Clock, "now">;
}

/** A later run that finds nothing to do leaves no journal, so the last one is reported only for so long. */
const newsForMs = 86_400_000;

export async function unfinishedRun(records: Records): Promise<UnfinishedRun | undefined> {
  const last = await lastRun(records);
  const isUnfinished = last !== undefined && (last.outcome === undefined || last.outcome === "interrupted");
  return isUnfinished ? { run: last.run, command: last.command } : undefined;
}

/** Whether the last run was a restore or a recovery that has not succeeded. Only the hosts know what became of it. */
export async function mayHaveUnfinishedRepair(records: Records): Promise<boolean> {
  const last = await lastRun(records);
  return last !== undefined && last.outcome !== "done" && recordedGoals.includes(last.goal);
}

const recordedGoals: readonly Goal[] = ["restored", "restore-undone", "recovered"];

interface LastRun extends UnfinishedRun {
  readonly goal: Goal;
  /** undefined when its journal has no end. */
  readonly outcome: Outcome | undefined;
}

async function lastRun({ ledger, clock }: Records): Promise<LastRun | undefined> {
  try {
    const run = (await ledger?.runs())?.at(-1);
    if (ledger === undefined || run === undefined) return undefined;
    const events = parseJournal(await ledger.read(run), run);
    const [first] = events;
    if (first?.type !== "run-started") return undefined;
    const outcome = events.find((event) => event.type === "run-finished")?.outcome;
    const isNews = clock.now() - Date.parse(first.at) < newsForMs;
    return isNews ? { run, command: first.command, goal: first.plan.goal, outcome } : undefined;
  } catch (error) {
    // A journal that cannot be read must not hide the state of the cluster; `quorate log` reports it.
    if (error instanceof QuorateError) return undefined;
    throw error;
  }
}

export async function withUnfinishedRun(verdict: ClusterVerdict, records: Records): Promise<ClusterVerdict> {
  const run = await unfinishedRun(records);
  return run === undefined ? verdict : { ...verdict, unfinishedRun: run };
}
