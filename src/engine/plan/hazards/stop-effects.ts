/** What the steps of a plan would set off, as the members' places tell it. */
import type { Disturbance } from "../../../adapters/host/host.ts";
import { setOff, sparingClients, type Consequence } from "../../../adapters/host/set-off.ts";
import { reachableHost, type Observation } from "../../observe/observation.ts";
import { kindOf, type Step } from "../../steps/kinds.ts";
import { goals } from "../goals/goals.ts";
import type { HazardContext } from "../hazards.ts";
import type { Plan, Problem } from "../plan.ts";
import { clientUnitsOf } from "../../../cluster-file/clients/listed-client.ts";

export interface Disturbed {
  readonly member: string;
  readonly disturbance: Disturbance;
}

export const startsMember = (step: Step): boolean =>
  step.kind === "start-member" || step.kind === "restart-member" || (step.kind === "return-data" && step.starts);

export function stopHazards({ spec, observation, goal, request }: HazardContext, { stages }: Plan): Problem[] {
  const disturbed = stages
    .flatMap(({ steps }) => steps)
    .flatMap((step): Disturbed[] => {
      const disturbance = kindOf(step).disturbs?.(step);
      const all: Disturbance[] = disturbance === undefined ? [] : [disturbance];
      if (startsMember(step)) all.push({ kind: "start" });
      return all.map((one) => ({ member: step.member, disturbance: one }));
    });
  const staysStopped = (name: string): boolean =>
    goals[goal].stopsMembers === true ||
    (goal === "drilled" && request.fault === "lose-host") ||
    disturbed.some(({ member, disturbance: one }) => member === name && one.kind === "stop" && one.isFinal === true);
  const inWholePlan = ({ member, disturbance }: Disturbed): Disturbed => ({
    member,
    disturbance: disturbance.kind === "stop" ? { ...disturbance, isFinal: staysStopped(member) } : disturbance,
  });
  return effectProblems(observation, disturbed.map(inWholePlan), clientUnitsOf(spec));
}

/** An effect that several members or steps share is named once. */
export function effectProblems(
  observation: Observation,
  disturbed: readonly Disturbed[],
  clientUnits: readonly string[] = [],
): Problem[] {
  const consequences = disturbed.flatMap(({ member, disturbance }) => {
    const effects = reachableHost(observation, member)?.stopEffects ?? [];
    return setOff(member, disturbance, sparingClients(effects, disturbance, clientUnits));
  });
  return [...new Map(consequences.map((one) => [one.message, one])).values()].map(problemOf);
}

function problemOf({ answer, member, message, ...advice }: Consequence): Problem {
  const severity = answer === "refuse" ? "refuse" : "warn";
  const problem: Problem = { code: "E_STOP_EFFECT", member, severity, message, ...advice };
  return answer === "ask" ? { ...problem, needsPerson: true } : problem;
}
