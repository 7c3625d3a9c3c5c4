/** Performs the stages of a drill while clients use the cluster. */
import type { StagesResult } from "../apply/apply.js";
import { failureOf } from "../apply/step-events.js";
import type { Workload } from "../drill/clients/workload.js";
import { changeName, defaultLimits, type Verdict } from "../drill/verdict.js";
import { QuorateError } from "../errors/errors.js";
import type { Clock } from "../time/clock.js";

/** Milliseconds for which the clients run before the fault, and after the member is back. */
const calmMs = 3_000;
/** Milliseconds after the control interval, so that no stall of the fault begins in it. */
const gapMs = 500;

/** No stage is performed unless the cluster serves the clients first. That is a failed run, with E_DRILL. */
export async function underLoad(
  start: () => Promise<Workload>,
  stages: () => Promise<StagesResult>,
  clock: Clock,
): Promise<StagesResult & { readonly clients: Verdict | undefined }> {
  let load: Workload | undefined;
  let result: StagesResult;
  let clients: Verdict | undefined;
  try {
    load = await start();
    await load.control(calmMs);
    await clock.sleep(gapMs);
    if (load.acknowledged < defaultLimits.perInterval)
      throw new QuorateError("E_DRILL", `only ${load.acknowledged} writes were acknowledged before the fault`);
    result = await load.during(changeName, () => stages().finally(() => clock.sleep(calmMs)));
  } catch (error) {
    if (!(error instanceof QuorateError)) throw error;
    result = { outcome: "failed", failure: failureOf(error), stagesDone: 0 };
  } finally {
    clients = await load?.stop();
  }
  return { ...result, clients };
}
