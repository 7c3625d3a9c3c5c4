/** Plan again if the cluster changes before the plan is applied, for example because another member leads. */
import { QuorateError } from "../../base/errors/errors.js";

/** Number of attempts; a cluster that changes each time is an error. */
const mostPlans = 3;

/**
 * @param once plans and applies; called again when apply refuses with E_CHANGED, since nothing was done yet
 * @param onAgain called before each further attempt
 */
export async function planAgain<T>(once: () => Promise<T>, onAgain: () => void = () => undefined): Promise<T> {
  for (let plans = 1; ; plans += 1) {
    try {
      return await once();
    } catch (error) {
      if (plans >= mostPlans || !(error instanceof QuorateError) || error.code !== "E_CHANGED") throw error;
      onAgain();
    }
  }
}
