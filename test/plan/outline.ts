/** A plan on a few lines: the steps of each stage, and the problems. */
import { converge } from "../../src/engine/plan/converge.ts";
import type { PlanRequest } from "../../src/engine/plan/request.ts";
import type { Facts } from "../../src/engine/observe/facts.ts";
import { kindOf, type Step } from "../../src/engine/steps/kinds.ts";

function planOutline(request: PlanRequest, now: Facts): string[] {
  const { stages, problems } = converge(request, now, []);
  return [
    ...stages.flatMap(({ steps }, index) =>
      steps.map((step, place) => `${place === 0 ? `${index + 1}`.padStart(3) : "   "} ${outlineStep(step)}`),
    ),
    ...problems.map(
      ({ severity, code, message, limits }) =>
        `  ${severity}: ${code} ${message}${limits === true ? " (limits what is said)" : ""}`,
    ),
    ...(stages.length + problems.length === 0 ? ["  nothing to do"] : []),
  ];
}

/** The plan for each situation, below its title. */
export const pageOf = (situations: readonly (readonly [string, { request: PlanRequest; facts: Facts }])[]): string =>
  situations
    .map(([title, { request, facts }]) => `== ${title}\n${planOutline(request, facts).join("\n")}\n\n`)
    .join("");

/** The initial members that a member gets at its first start. */
function firstCluster(step: Step): string {
  const text = step.kind === "start-member" ? step.bootstrap?.text : undefined;
  const [, cluster = "", state] = /CLUSTER=(.*)\n.*STATE=(.*)/.exec(text ?? "") ?? [];
  const names = cluster.split(",").map((entry) => entry.replace(/=.*/, ""));
  const together = step.kind === "start-member" && step.together === true ? ", together" : "";
  return `${state === undefined ? "" : `: ${state} cluster of ${names.join(", ")}`}${together}`;
}

const outlineStep = (step: Step): string =>
  `${step.member} ${kindOf(step).title(step)}${firstCluster(step)}${"downtime" in step && step.downtime ? ", although nothing is served meanwhile" : ""}`;
