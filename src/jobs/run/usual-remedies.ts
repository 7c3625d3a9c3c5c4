/** Code that prints the catalogue's advice for a problem does not know the flags that have named the cluster. */
import type { Connection } from "../../cluster-file/connection.js";
import type { Plan } from "../../engine/plan/plan.js";
import { usualAdvice } from "../../platforms/of-cluster.js";

/** Gives each problem without advice the catalogue's remedies, where that has any. */
export function withUsualRemedies(spec: Connection, plan: Plan): Plan {
  const problems = plan.problems.map((problem) => {
    if (problem.next !== undefined) return problem;
    const advice = usualAdvice(spec, problem.code);
    return advice.remedies === undefined ? problem : { ...problem, ...advice };
  });
  return { ...plan, problems };
}
