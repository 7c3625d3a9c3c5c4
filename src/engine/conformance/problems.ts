/** Deviations as the problems of a plan that has no steps. */
import type { Problem } from "../plan/plan.js";
import type { Deviation } from "./deviation.js";

/** @param planned problems of a plan without steps; they replace deviations of the same member */
export function problemsOf(deviations: readonly Deviation[], planned: readonly Problem[]): Problem[] {
  const named = planned.flatMap(({ member, severity }) => (severity === "warn" ? [] : (member ?? [])));
  return unexplained(deviations, planned)
    .filter(({ member }) => member === undefined || !named.includes(member))
    .map(problemOf);
}

/** Problems that are left at the end of a run. */
export const problemsLeft = (deviations: readonly Deviation[], planned: readonly Problem[]): Problem[] => [
  ...planned.filter(isWait),
  ...unexplained(deviations, planned).map(problemOf),
  ...planned.filter((problem) => problem.client !== undefined && !isWait(problem)),
];

const isWait = ({ member, severity }: Problem): boolean => severity === "degraded" && member === undefined;

/**
 * Problems of the whole cluster, for example that clients must change first, explain why members are configured
 * differently; these deviations are left out. They do not explain a member that has stopped, or an alarm.
 */
const unexplained = (deviations: readonly Deviation[], planned: readonly Problem[]): readonly Deviation[] =>
  deviations.filter(
    ({ member, transient, unknown }) =>
      member === undefined || transient === true || unknown === true || !planned.some(isWait),
  );

export const problemOf = (deviation: Deviation): Problem => ({
  code: "E_NOT_AS_WANTED",
  member: deviation.member,
  message: `${deviation.member ?? "the cluster"} is not in the desired state`,
  severity: "degraded",
  ...(deviation.transient === true && { passing: true as const }),
  expected: deviation.expected,
  found: deviation.found,
  ...(deviation.next !== undefined && { next: deviation.next }),
  ...(deviation.remedies !== undefined && {
    remedies: deviation.remedies,
    steps: deviation.steps,
    commands: deviation.commands,
  }),
});
