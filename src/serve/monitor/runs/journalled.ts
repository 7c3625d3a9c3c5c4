/** A journal for work that has no steps on hosts, and so needs neither the executor nor the lock. */
import { runName } from "../../../engine/apply/apply.ts";
import type { Emit, Failure } from "../../../engine/apply/events.ts";
import { Journal } from "../../../engine/apply/journal.ts";
import { holderOf } from "../../../engine/apply/lock.ts";
import { failureOf } from "../../../engine/apply/step-events.ts";
import { QuorateError, QuorateErrors } from "../../../base/errors/errors.ts";
import { stateOwnerOf } from "../../../engine/plan/desired.ts";
import type { OpenCluster } from "../../../jobs/watch/open-cluster.ts";
import { endOf, type Ended, type RunContext } from "./task.ts";

/**
 * @param work writes lines into the journal with `note`; returns what went wrong if it succeeded only in part
 * @throws QuorateError E_JOURNAL
 */
export async function journalled(
  cluster: OpenCluster,
  { command, listen, signal }: Omit<RunContext, "file">,
  work: (note: (message: string) => void) => Promise<QuorateError | void>,
): Promise<Ended> {
  const { clock } = cluster.world;
  const ledger = await cluster.ledger();
  const [run, begun] = [runName(clock.now()), clock.elapsed()];
  const journal = new Journal(ledger, run, cluster.hosts && stateOwnerOf(cluster.hosts.spec));
  const emit: Emit = (body) => {
    const event = { at: new Date(clock.now()).toISOString(), run, ...body };
    journal.record(event);
    listen(event);
  };
  const { operator, machine, pid } = holderOf(command, run, clock.now(), cluster.connection);
  // Not waited for: a full disk here must not prevent a backup to another machine.
  emit({ type: "job-started", command, operator, machine, pid });
  const end = await work((message) => emit({ type: "job-note", message })).then(
    (problem) =>
      ({ outcome: problem ? "degraded" : "done", failure: problem ? failureOf(problem) : undefined }) as const,
    (error: unknown) => ({ outcome: signal.aborted ? "interrupted" : "failed", failure: failureIn(error) }) as const,
  );
  emit({ type: "run-finished", milliseconds: clock.elapsed() - begun, ...end });
  await journal.synced();
  return endOf({ run, ...end });
}

function failureIn(error: unknown): Failure {
  const first = error instanceof QuorateErrors ? error.problems[0] : error;
  if (first instanceof QuorateError) return failureOf(first);
  throw error;
}
