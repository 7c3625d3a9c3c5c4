/** The tasks that change a cluster: the plans of `quorate up`, `defrag`, `certs renew` and `drill`. */
import { digestOf } from "../../../engine/plan/digest.js";
import type { Goal, Plan } from "../../../engine/plan/plan.js";
import { applyPlan } from "../../../use-cases/change/apply-plan.js";
import { applyDrill, planDrill } from "../../../use-cases/drill/drill.js";
import { settledPlan } from "../../../use-cases/change/settled-plan.js";
import { surveyDatabase } from "../../../use-cases/change/survey-database.js";
import type { Survey } from "../../../use-cases/change/survey.js";
import type { World } from "../../../world/world.js";
import { planView } from "./plan-view.js";
import { endOf, type Task } from "./task.js";

const shown = (plan: Plan, { observation }: Survey) => ({
  ...{ plan: planView(plan, observation.hosts), digest: digestOf(plan) },
});

const toGoal =
  (goal: Goal, closer?: (surveyed: Survey, world: World) => Promise<Survey>): Task =>
  async (spec, world) => {
    const { surveyed: survey, plan } = await settledPlan(
      spec,
      world,
      { goal },
      closer && ((one) => closer(one, world)),
    );
    return {
      ...shown(plan, survey),
      start: async (context) => endOf(await applyPlan({ spec, world, survey, plan, ...context })),
    };
  };

export const apply = toGoal("running");
export const renewal = toGoal("renewed");
export const defragment = toGoal("defragmented", (surveyed, world) => surveyDatabase(surveyed, world, {}));

export const drill: Task = async (spec, world) => {
  const { surveyed: survey, plan, planning } = await planDrill(spec, world);
  return {
    ...shown(plan, survey),
    async start(context) {
      const report = await applyDrill({ spec, world, survey, plan, ...planning, ...context });
      const end = endOf(report);
      return { ...end, message: `${end.message}; verdict: ${report.drill.verdict}` };
    },
  };
};
