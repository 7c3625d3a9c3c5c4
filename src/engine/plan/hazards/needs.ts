/** Checks what the steps of a plan need (`steps/needs.ts`). No goal lists these checks. */
import { everyPlace, type MemberSpec } from "../../../cluster-file/spec.ts";
import type { Reachable } from "../../../adapters/host/host.ts";
import { reachableHost } from "../../observe/observation.ts";
import { needsOf } from "../../steps/kinds.ts";
import type { StepNeed } from "../../steps/needs.ts";
import type { HazardContext } from "../hazards.ts";
import type { Plan, Problem } from "../plan.ts";
import { signingClockHazards } from "./clocks.ts";
import { diskProblems } from "./disks.ts";
import { machineProblems } from "./machine.ts";
import { nameProblems } from "./names.ts";
import { otherCaHazards } from "./other-ca.ts";
import { listHazards } from "./trust.ts";
import { droppedCrlHazards } from "./dropped-crl.ts";

/** All that the steps of one member need, with the observation of its host. */
export interface MemberNeeds {
  readonly member: MemberSpec;
  readonly host: Reachable;
  readonly needs: readonly StepNeed[];
}

type Seen = Pick<HazardContext, "spec" | "observation">;

export function needsIn({ spec, observation }: Seen, { stages }: Plan): MemberNeeds[] {
  const steps = stages.flatMap((stage) => stage.steps);
  return everyPlace(spec).flatMap((member) => {
    const host = reachableHost(observation, member.name);
    const needs = steps.filter((step) => step.member === member.name).flatMap(needsOf);
    return host === undefined || needs.length === 0 ? [] : [{ member, host, needs }];
  });
}

export const withNeed = (all: readonly MemberNeeds[], wanted: StepNeed["kind"]): MemberNeeds[] =>
  all.filter(({ needs }) => needs.some(({ kind }) => kind === wanted));

export function unmetNeeds(context: HazardContext, plan: Plan): Problem[] {
  const all = needsIn(context, plan);
  const decidesAccess = withNeed(all, "trust").length > 0;
  return [
    ...withNeed(all, "machine").flatMap((one) => machineProblems(context, one)),
    ...all.flatMap((one) => diskProblems(context, one)),
    ...(decidesAccess
      ? [...otherCaHazards(context, plan), ...listHazards(context), ...droppedCrlHazards(context)]
      : []),
    ...signingClockHazards(context, plan),
    ...withNeed(all, "peer-name").flatMap(({ member }) => nameProblems(context, member)),
  ];
}
