/** The way back from an edit whose run has failed. It is named only after it was planned. */
import { byHand, quorate } from "../../base/errors/advice.js";
import { QuorateError } from "../../base/errors/errors.js";
import type { Instructions, Remedy } from "../../base/errors/remedy.js";
import { adviceFor } from "../../platforms/of-cluster.js";
import { firstUnfinishedRun } from "../../use-cases/change/undo.js";
import type { Context } from "../context.js";
import type { ChangeResult } from "./result.js";
import { undo } from "./undo.js";

/** @returns undefined when the cluster file was not edited, or when no plan leads back */
export async function wayBackAfter(context: Context, { survey }: ChangeResult): Promise<Instructions | undefined> {
  try {
    const run = await context.inWorld({}, (_spec, world) => firstUnfinishedRun(world));
    const remedy = run === undefined ? undefined : await planned(context, run);
    return remedy && adviceFor(survey.spec, remedy);
  } catch (error) {
    // The failure of the run matters more, for example than a file that only the earlier text names.
    if (error instanceof QuorateError) return undefined;
    throw error;
  }
}

async function planned(context: Context, run: string): Promise<Remedy | undefined> {
  const usual = await undo(context, { run, dryRun: true });
  if (usual.outcome === "done") return byHand`take the edit out of the cluster file; the members are as before it`;
  if (leadsBack(usual)) return byHand`run ${quorate("undo", run)}`;
  const withDowntime = await undo(context, { run, dryRun: true, acceptDowntime: true });
  return leadsBack(withDowntime) ? byHand`run ${quorate("undo", run, "--accept-downtime")}` : undefined;
}

const leadsBack = ({ outcome, problems }: ChangeResult): boolean =>
  outcome === "planned" && problems.every(({ severity }) => severity === "warn");
