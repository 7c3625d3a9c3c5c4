/** The library's `apply`. It takes a plan and the survey from which the plan was made. */
import { apply, type ApplyOptions, type Report } from "../../engine/apply/apply.js";
import type { MemberSpec } from "../../cluster-file/spec.js";
import { isRepair } from "../../engine/plan/plan.js";
import { withCrashLoopsAsIn } from "./crash-loops.js";
import { expectationOf, planOf, type PlanOptions, type Survey } from "./survey/survey.js";
import { allowancesOf } from "../../engine/plan/allowances.js";

export interface ApplyPlanOptions
  extends
    Omit<PlanOptions, "goal">,
    Omit<ApplyOptions, "versions" | "expected" | "replan" | "newData" | "seenClients"> {
  readonly survey: Survey;
}

/**
 * Apply a plan under the cluster's lock. The hosts are observed again first; nothing is done if the plan changes.
 * @throws QuorateError E_LOCKED, E_CHANGED, E_REFUSED, E_JOURNAL before any change; later failures are in the report
 */
export async function applyPlan(options: ApplyPlanOptions): Promise<Report> {
  const { survey, plan, suffix = stampOf(survey) } = options;
  // Leave out hosts without remains: they are neither locked nor observed again, and unknown is not absent.
  const isThere = ({ name }: MemberSpec): boolean => plan.before.members[name] !== undefined;
  const { former, places } = survey.spec;
  const spec = { ...survey.spec, former: former.filter(isThere), places: places?.filter(isThere) };
  return apply({
    ...options,
    spec,
    versions: survey.versions,
    newData: survey.newData,
    seenClients: survey.observation.clients,
    expected: {
      ...expectationOf(survey, { goal: plan.goal, only: options.only, remove: options.remove }),
      ...allowancesOf(plan),
    },
    async replan(now) {
      const observation = isRepair(plan.goal) ? withCrashLoopsAsIn(survey.observation, now) : now;
      return planOf({ ...survey, spec, observation }, { ...options, goal: plan.goal, suffix });
    },
  });
}

const stampOf = ({ observation }: Survey): string => new Date(observation.at).toISOString().replace(/[:.]/g, "-");
