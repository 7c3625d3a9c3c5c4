/** Code that prints the catalogue's advice for a problem does not know the flags that have named the cluster. */
import type { Connection } from "../../cluster-file/connection.ts";
import type { Plan } from "../../engine/plan/plan.ts";
import { usualAdvice } from "../../platforms/of-cluster.ts";
import type { Remedy } from "../../base/errors/remedy.ts";
import { catalogue } from "../../base/errors/catalogue.ts";

function dependsOnCluster(remedy: Remedy): boolean {
  if (remedy.access !== undefined || (remedy.kind !== "by-hand" && remedy.kind !== "repeat")) return true;
  return remedy.words?.some((word) => typeof word === "object" && word.flags !== "none") === true;
}

/** Gives each problem without advice the catalogue's remedies, where their words depend on the cluster. */
export function withUsualRemedies(spec: Connection, plan: Plan): Plan {
  const problems = plan.problems.map((problem) => {
    if (problem.next !== undefined) return problem;
    const isOfCluster = catalogue[problem.code].remedies?.some(dependsOnCluster) === true;
    return isOfCluster ? { ...problem, ...usualAdvice(spec, problem.code) } : problem;
  });
  return { ...plan, problems };
}
