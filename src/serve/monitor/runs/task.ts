/** What the page and the schedules can start. */
import type { Report } from "../../../engine/apply/apply.ts";
import type { Listener } from "../../../engine/apply/events.ts";
import type { Connection } from "../../../cluster-file/connection.ts";
import { invariant, QuorateError } from "../../../base/errors/errors.ts";
import { adviceOf } from "../../../base/errors/advised.ts";
import { withAccess } from "../../../world/access.ts";
import { openCluster, type OpenCluster } from "../../../jobs/watch/open-cluster.ts";
import type { JobResult, Prepared } from "../state.ts";
import type { Watched } from "../watched.ts";

export interface Task {
  /** Changes nothing. @param file the text of the cluster file */
  plan(cluster: OpenCluster, file?: string): Promise<PlannedTask>;
  /** Plans, and runs the plan if it is admitted. @returns undefined when nothing was run */
  run(cluster: OpenCluster, context: RunContext, admit: Admit): Promise<Ended | undefined>;
}

/** @returns false when the plan has nothing to do @throws QuorateError when it must not be run */
export type Admit = (planned: PlannedTask) => boolean;

export type PlannedTask = Omit<Prepared, "action">;

export interface RunContext {
  readonly command: string;
  /** Text of the cluster file. */
  readonly file: string;
  readonly listen: Listener;
  readonly signal: AbortSignal;
}

export type Ended = Omit<JobResult, "at">;

export const endOf = ({ run, outcome, failure }: Pick<Report, "run" | "outcome" | "failure">): Ended => ({
  ...{ run, ok: outcome === "done" },
  message: failure === undefined ? outcome : `${failure.code}: ${failure.message}`,
});

/** A run has connections of its own: its lock ends with them, and observing goes on beside it. */
export async function inOwnWorld<T>(
  { shared }: Watched,
  connection: Connection,
  work: (cluster: OpenCluster) => Promise<T>,
): Promise<T> {
  const cluster = await openCluster(shared, connection, { observing: false });
  try {
    return await work(cluster);
  } finally {
    await cluster.close();
  }
}

interface Hooks {
  /** Throws unless this plan may be run. */
  consent?(planned: PlannedTask): void;
  /** Gets the name of each run. */
  started?(run: string): void;
}

/**
 * Calls `work` as the only one of this process for the cluster, with the file as it is now.
 * @throws QuorateError E_LOCKED, E_SPEC
 */
export async function alone<T>(
  watched: Watched,
  command: string,
  hooks: Pick<Hooks, "started">,
  work: (connection: Connection, context: RunContext) => Promise<T>,
): Promise<T> {
  const { signal, runs, busy } = watched;
  if (busy !== undefined)
    throw new QuorateError("E_LOCKED", `another run has not ended: ${busy.command}`, { next: "wait for its end" });
  const { connection, text: file } = watched.demandFile();
  const listen: Listener = ({ run, type }) => {
    if (type !== "step-progress") watched.wake("runs");
    if (runs.own.has(run)) return;
    runs.own.add(run);
    watched.log("info", `run ${run} started: ${command}`);
    hooks.started?.(run);
  };
  const ended = withAccess(() => work(connection, { command, file, listen, signal })).finally(() => {
    watched.busy = undefined;
    runs.own.clear();
    watched.wake("runs");
  });
  watched.busy = { command, ended: Promise.allSettled([ended]) };
  return ended;
}

/**
 * Plans and runs a task, one at a time for each cluster.
 * @throws QuorateError E_LOCKED, E_SPEC, E_REFUSED and others, before the run starts
 */
export function runTask(watched: Watched, task: Task, command: string, hooks: Hooks): Promise<Ended> {
  let withoutRun: Ended | undefined;
  const admit: Admit = (planned) => {
    watched.signal.throwIfAborted();
    hooks.consent?.(planned);
    const { problems, stages, summary } = planned.plan;
    const [refusal, rest] = ["refuse", "degraded"].map((kind) => problems.find(({ severity }) => severity === kind));
    if (refusal !== undefined) throw new QuorateError("E_REFUSED", refusal.message, adviceOf(refusal));
    withoutRun = { ok: rest === undefined, message: rest?.message ?? summary };
    return stages.length > 0;
  };
  return alone(watched, command, hooks, (connection, context) =>
    inOwnWorld(watched, connection, async (cluster): Promise<Ended> => {
      const end = await task.run(cluster, context, admit);
      invariant(withoutRun !== undefined, "a task has its plan admitted");
      if (end === undefined) return withoutRun;
      watched.log(end.ok ? "info" : "error", `run ${end.run} ended: ${end.message}`);
      return end;
    }),
  );
}
