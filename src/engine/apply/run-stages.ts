/** Performs the stages of a plan in order, and puts back what it can after a failure. */
import { QuorateError } from "../../base/errors/errors.ts";
import { adviceFor } from "../../platforms/of-cluster.ts";
import { hasHosts } from "../../world/upkeep-world.ts";
import { formatQuorum, observedQuorum } from "../observe/quorum.ts";
import type { Plan } from "../plan/plan.ts";
import type { Step } from "../steps/kinds.ts";
import type { Failure, Outcome } from "./events.ts";
import { holdsOf } from "./holds.ts";
import type { RunLock } from "./keeper.ts";
import { confirm, performStage } from "./perform-stage.ts";
import type { StageContext } from "./stage-context.ts";
import { reportRestoredQuorum } from "./quorum-watch.ts";
import { putControlPlanesBack } from "./restore-member.ts";
import type { Silence } from "./silence.ts";
import { failureOf, emitRest, type Begun } from "./step-events.ts";
import type { FailedRun, WayBack } from "./way-back.ts";

export interface StagesResult extends Pick<WayBack, "isPartlyUndone"> {
  readonly outcome: Outcome;
  readonly failure: Failure | undefined;
  readonly stagesDone: number;
  /** A repair has failed, and the members have their old data again. */
  readonly undone?: true;
}

interface Run extends Pick<FailedRun, "observation" | "formed" | "planUndo"> {
  readonly lock: RunLock;
  readonly signal: AbortSignal | undefined;
}

export async function runStages(
  plan: Plan,
  stageContext: StageContext,
  silence: Silence,
  run: Run,
): Promise<StagesResult> {
  const { lock, signal } = run;
  let stagesDone = 0;
  const unconfirmed: Begun[] = [];
  // The list is emptied first, so that each step is reported once, even when confirming fails.
  const confirmAll = (): Promise<void> => confirm(unconfirmed.splice(0), stageContext);
  const quorumNow = async (): Promise<string | undefined> => {
    if (unconfirmed.length > 0) return undefined;
    await stageContext.watcher.observeCluster();
    stageContext.watcher.list?.demandUnchanged();
    // The wait that saw the loss may have ended before it looked again.
    reportRestoredQuorum(stageContext);
    return formatQuorum(observedQuorum(stageContext.watcher.facts()));
  };
  const holds = holdsOf(plan, stageContext);
  try {
    for (const [index, stage] of plan.stages.entries()) {
      if (signal?.aborted === true) {
        await confirmAll();
        return { outcome: "interrupted", failure: undefined, stagesDone };
      }
      if (lock.confirm !== undefined) await lock.confirm();
      stageContext.emit({ type: "stage-started", stage: index, title: stage.title });
      const before = unconfirmed.length;
      await silence.during(stage, async () => {
        if (holds !== undefined) await holds.before(plan, index);
        await performStage(index, stage, stageContext, unconfirmed);
        if (unconfirmed.length <= before || stage === plan.stages.at(-1)) await confirmAll();
      });
      stageContext.emit({ type: "stage-done", stage: index, quorum: await quorumNow() });
      stagesDone += 1;
    }
    await holds?.afterDone(plan);
    return { outcome: "done", failure: undefined, stagesDone };
  } catch (error) {
    if (!(error instanceof QuorateError)) throw error;
    await emitRest(unconfirmed, new Map(), stageContext);
    const { error: last, ...wayBack } = await putBack(plan, stagesDone, error, stageContext, { ...run, holds });
    await holds?.afterFailure(plan, wayBack.undone === true);
    last.putInWords((remedies) => adviceFor(stageContext.spec, ...remedies));
    return { outcome: "failed", failure: failureOf(last), stagesDone, ...wayBack };
  }
}

/** What a failed run does while it has the lock. @param failed the position of the stage */
async function putBack(
  plan: Plan,
  failed: number,
  error: QuorateError,
  context: StageContext,
  run: Run & Pick<FailedRun, "holds">,
): Promise<WayBack> {
  if (!hasHosts(context)) return { error };
  if (plan.goal === "running") return { error: await putControlPlanesBack(plan, failed, error, context) };
  if (plan.goal !== "recovered" && run.planUndo === undefined) return { error };
  const stepsBefore = (end: number): Step[] => plan.stages.slice(0, end).flatMap(({ steps }) => steps);
  const { goBack } = await import("./way-back.ts");
  return goBack({ ...run, plan, done: stepsBefore(failed), steps: stepsBefore(failed + 1) }, error, context);
}
