/** Plans and applies maintenance from a survey of endpoints, with the goals and the executor that a cluster file has. */
import type { Connection } from "../../cluster-file/connection.ts";
import { apply, type ApplyOptions, type Report } from "../../engine/apply/apply.ts";
import type { Expectation } from "../../engine/conformance/expectation.ts";
import { deviationsFrom } from "../../engine/conformance/judge.ts";
import { problemsOf } from "../../engine/conformance/problems.ts";
import { listedFacts } from "../../engine/observe/listed-facts.ts";
import type { ListedObservation } from "../../engine/observe/observation.ts";
import { simulate } from "../../engine/plan/converge.ts";
import { upkeepGoals, type UpkeepGoal } from "../../engine/plan/goals/upkeep-goals.ts";
import { unknownsOf } from "../../engine/plan/hazards/endpoints.ts";
import { isEmpty, refused, type Plan } from "../../engine/plan/plan.ts";
import type { PlanRequest } from "../../engine/plan/request.ts";
import { stalledVoters } from "../../engine/plan/stalled-voters.ts";
import { withUpkeep } from "../../engine/plan/upkeep.ts";
import { usualAdvice } from "../../platforms/of-cluster.ts";
import type { UpkeepWorld } from "../../world/upkeep-world.ts";
import type { PlanOptions, Survey } from "./survey/survey.ts";

export interface UpkeepPlanning extends Pick<PlanOptions, "downtime"> {
  readonly goal: UpkeepGoal;
}

/** Pure, like `planOf`. */
export function planListed(surveyed: Survey<Connection>, { goal, downtime = false }: UpkeepPlanning): Plan {
  const { spec, observation, version, upkeep } = surveyed;
  const facts = withUpkeep(listedFacts(spec, observation), upkeep);
  const request: PlanRequest<Connection> = {
    spec,
    goal,
    version,
    clusterId: facts.formed,
    downtime,
    upkeep,
    moveAside: [],
    hops: [],
    from: undefined,
    remove: [],
    suffix: "",
  };
  const { rules, hazards } = upkeepGoals[goal];
  const found = hazards.flatMap((check) => check({ ...request, request, observation, facts }));
  const plan = simulate(request, facts, found, rules);
  const isIdle = isEmpty(plan) && !refused(plan);
  const deviations = isIdle
    ? deviationsFrom(expectationOf(surveyed, goal), { observation, unexpectedMembers: [] })
    : [];
  const problems = [
    ...plan.problems,
    ...unknownsOf(plan, observation, upkeep?.disks),
    ...stalledVoters(spec, plan),
    ...problemsOf(deviations, plan.problems),
  ];
  return {
    ...plan,
    problems: problems.map((one) => (one.next === undefined ? { ...one, ...usualAdvice(spec, one.code) } : one)),
  };
}

export interface ApplyListedOptions
  extends UpkeepPlanning, Pick<ApplyOptions, "plan" | "command" | "listen" | "signal"> {
  readonly survey: Survey<Connection>;
  readonly world: UpkeepWorld;
}

/** Like `applyPlan`. */
export function applyListed(options: ApplyListedOptions): Promise<Report> {
  const { survey, goal } = options;
  return apply({
    ...options,
    spec: survey.spec,
    versions: [],
    expected: expectationOf(survey, goal),
    replan: async (observation) => planListed({ ...survey, observation }, options),
  });
}

/** Every voter that was seen is to serve, also one that does not now. */
function expectationOf(
  { spec, observation, version, upkeep }: Survey<Connection>,
  goal: UpkeepGoal,
): Expectation<Connection> {
  const { etcd, listed }: ListedObservation = observation;
  const members = Object.entries(listed?.entries ?? {})
    .filter(([name, { isLearner }]) => !isLearner && etcd[name] !== undefined)
    .map(([name, { clientUrls }]) => ({ name, client: { url: clientUrls[0] ?? "" } }));
  return {
    spec: { ...spec, members },
    goal,
    version,
    compactTo: upkeep?.compactTo,
    threshold: upkeep?.threshold,
    goneIds: upkeep?.removal?.members.map(({ id }) => id),
  };
}
