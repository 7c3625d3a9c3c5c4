/** Plan again if the cluster changes before the plan is applied, for example because another member leads. */
import { QuorateError } from "../../base/errors/errors.ts";
import type { ChangeOptions } from "./options.ts";

/** Number of attempts; a cluster that changes each time is an error. */
const mostPlans = 3;

/** @param once plans and applies; called again when apply refuses with E_CHANGED, since nothing was done yet */
export async function planAgain<T>(
  once: () => Promise<T>,
  options: Pick<ChangeOptions, "planAgain" | "onEvent"> = {},
): Promise<T> {
  for (let plans = 1; ; plans += 1) {
    try {
      return await once();
    } catch (error) {
      const hasChanged = error instanceof QuorateError && error.code === "E_CHANGED";
      if (!hasChanged || options.planAgain === false || plans >= mostPlans) throw error;
      options.onEvent?.({ type: "planning-again" });
    }
  }
}
