/** Deviations as the problems of a plan that has no steps. */
import { isOverride, type Plan, type Problem } from "../plan/plan.ts";
import { isByDropIn, type Deviation } from "./deviation.ts";
import { adviceOf } from "../../base/errors/advised.ts";

/** @param planned problems of a plan without steps; they replace deviations of the same member */
export function problemsOf(deviations: readonly Deviation[], planned: readonly Problem[]): Problem[] {
  // A drop-in explains only itself, and not that its member has stopped.
  const explains = (problem: Problem, deviation: Deviation): boolean =>
    problem.severity !== "warn" && problem.member === deviation.member && isOverride(problem) === isByDropIn(deviation);
  return unexplained(deviations, planned)
    .filter((deviation) => deviation.member === undefined || !planned.some((problem) => explains(problem, deviation)))
    .map(problemOf);
}

/** Problems that are left at the end of a run. */
export const problemsLeft = (deviations: readonly Deviation[], planned: readonly Problem[]): Problem[] => [
  ...planned.filter(isWait),
  ...unexplained(deviations, planned).map(problemOf),
  ...planned.filter((problem) => problem.client !== undefined && !isWait(problem)),
];

const isWait = ({ member, severity }: Problem): boolean => severity === "degraded" && member === undefined;

const isOfWrites = ({ code }: Problem): boolean => code === "E_NOT_REPLAYED";

const holdsBack = (problem: Problem): boolean => isWait(problem) && !isOfWrites(problem);

/** Writes that a restore lacks do not keep it from its goal: the cluster is as it was planned. */
export const lacksOnlyWrites = ({ problems }: Pick<Plan, "problems">): boolean =>
  problems.some(isOfWrites) && problems.every((one) => one.severity !== "degraded" || isOfWrites(one));

/**
 * Problems of the whole cluster, for example that clients must change first, explain why members are configured
 * differently; these deviations are left out. They do not explain a member that has stopped, or an alarm.
 */
const unexplained = (deviations: readonly Deviation[], planned: readonly Problem[]): readonly Deviation[] =>
  deviations.filter(
    ({ member, transient, unknown }) =>
      member === undefined || transient === true || unknown === true || !planned.some(holdsBack),
  );

export const problemOf = (deviation: Deviation): Problem => ({
  ...subjectOf(deviation),
  member: deviation.member,
  severity: "degraded",
  ...(deviation.transient === true && { passing: true as const }),
  ...adviceOf(deviation),
});

function subjectOf(deviation: Deviation): Pick<Problem, "code" | "message" | "expected" | "found"> {
  const { member = "the cluster", expected, found } = deviation;
  if (isByDropIn(deviation)) return { code: "E_DROP_IN", message: found };
  return { code: "E_NOT_AS_WANTED", message: `${member} is not in the desired state`, expected, found };
}
