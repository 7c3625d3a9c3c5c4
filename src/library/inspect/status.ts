import type { Observation } from "../../engine/observe/observation.js";
import { observe } from "../../engine/observe/observe.js";
import { observeVerdict } from "../../engine/observe/verdict/observe-answers.js";
import { backupSummary } from "../../use-cases/backup/backup-summary.js";
import type { Context } from "../context.js";

export interface Status {
  /** The state of the cluster, its causes and the next step. */
  readonly verdict: Awaited<ReturnType<typeof observeVerdict>>;
  /** What each host and each member reported. */
  readonly observation: Observation;
  /** undefined when the cluster file has no `backup`. */
  readonly backup: Awaited<ReturnType<typeof backupSummary>>;
}

/** Observe the hosts, the members and the vaults. */
export const status = (context: Context): Promise<Status> =>
  context.inWorld({}, async (spec, world) => {
    const [observation, backup] = await Promise.all([observe(spec, world, []), backupSummary(spec, world)]);
    return { verdict: await observeVerdict(spec, world, observation), observation, backup };
  });
