/** A plan, checked for what its steps need. Where a disk is in the way, it is made again without that host. */
import { planKeepingConnections } from "./connections/keep-connections.ts";
import { converge } from "./converge.ts";
import { goalFor } from "./goals/goals.ts";
import type { HazardContext } from "./hazards.ts";
import { diskProblems } from "./hazards/disks.ts";
import { needsIn, unmetNeeds } from "./hazards/needs.ts";
import { hazardsOfSteps } from "./hazards/of-steps.ts";
import { leavingAlone, leftAloneProblems } from "./left-alone.ts";
import { refused, type Plan, type Problem } from "./plan.ts";
import { kindOf, type Step } from "../steps/kinds.ts";
import { planSettlingMoves } from "./settle-moves.ts";

interface Checked {
  readonly plan: Plan;
  /** One refusal for each host on whose disks the steps could not write. */
  readonly lacks: readonly Problem[];
}

/** @param found the problems of the goal's own hazards */
export function checkedPlan(context: HazardContext, found: readonly Problem[]): Plan {
  const settling = planSettlingMoves(context, found);
  if (settling !== undefined) return settling;
  const { plan, lacks } = check(context, found);
  const isDesired = ({ member = "" }: Problem): boolean => context.facts.members[member]?.membership === "desired";
  const ofFormer = lacks.filter((lack) => !isDesired(lack));
  const ofDesired = lacks.filter(isDesired);
  if (ofDesired.length > 0 && ofDesired.every((lack) => mayGoOnWithout(context, lack))) {
    const partial = planWithout(context, found, lacks);
    if (isWorthApplying(partial)) return partial;
  }
  return ofFormer.length === 0 ? plan : planWithout(context, found, ofFormer);
}

function check(context: HazardContext, found: readonly Problem[]): Checked {
  const free = planKeepingConnections(context, found);
  const ofSteps = refused(free.plan) ? needsBehindRefusals(context, found) : hazardsOfSteps(context, free.plan);
  const unfit = [...free.problems, ...ofSteps];
  const lacks = needsIn(context, free.plan).flatMap(
    (own) => diskProblems(context, own).find(({ severity }) => severity === "refuse") ?? [],
  );
  return { plan: unfit.length === 0 ? free.plan : converge(free.request, context.facts, [...found, ...unfit]), lacks };
}

/** Faults of a host that leave the steps as they would be. */
const faultsOfHosts: ReadonlySet<Problem["code"]> = new Set(["E_PORT_TAKEN", "E_ADDRESS_NOT_HERE", "E_SAME_MACHINE"]);

/** The operator is to learn of all that is wrong with the hosts at once, and not of one fault in each run. */
function needsBehindRefusals(context: HazardContext, found: readonly Problem[]): Problem[] {
  const refusals = found.filter(({ severity }) => severity === "refuse");
  if (refusals.length === 0 || !refusals.every(({ code }) => faultsOfHosts.has(code))) return [];
  return unmetNeeds(context, converge(context.request, context.facts, []));
}

function planWithout(context: HazardContext, found: readonly Problem[], lacks: readonly Problem[]): Plan {
  const facts = lacks.reduce((now, { member = "" }) => leavingAlone(context, now, member), context.facts);
  return check({ ...context, facts }, [...found, ...lacks.flatMap((lack) => leftAloneProblems(context, lack))]).plan;
}

/** A new cluster has nothing to cure, and its operator can correct the host first. */
function mayGoOnWithout({ spec, goal, request, facts }: HazardContext, { member = "" }: Problem): boolean {
  return facts.formed !== "no" && goalFor(spec, goal).needsHost?.(request, member) !== true;
}

/** An edit of the cluster file needs every host in the end, so it is not begun. What cures or protects goes on. */
function isWorthApplying(plan: Plan): boolean {
  const steps = plan.stages.flatMap((stage) => stage.steps);
  return !refused(plan) && steps.some((step) => plan.goal !== "running" || isUrgent(step));
}

const isUrgent = (step: Step): boolean =>
  kindOf(step).risk === "membership" || ["start-member", "renew-trust", "put-list"].includes(step.kind);
