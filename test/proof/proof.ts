/** Plans for every world, checks every plan, and counts the results. */
import { converge } from "../../src/engine/plan/converge.ts";
import { isEmpty, type Plan, type Stage } from "../../src/engine/plan/plan.ts";
import type { World } from "./worlds.ts";
import { interruptions } from "./again.ts";
import { judge } from "./judge.ts";

export interface Tally {
  /** Plans that were made after another plan was interrupted, or after a further loss during it. */
  replanned: number;
  plans: number;
  empty: number;
  complete: number;
  short: number;
  stages: number;
  steps: number;
  moments: number;
  /** Milliseconds. */
  planning: number;
  /** The plan with the most stages, and the milliseconds of CPU to make it without a cache. */
  longest: { milliseconds: number; label: string; stages: number };
  /** Milliseconds of CPU for all of it. */
  cpu: number;
  readonly noSpare: Record<string, number>;
  readonly reasons: Record<string, number>;
  readonly violations: Record<string, { count: number; example: string }>;
}

export const newTally = (): Tally => ({
  replanned: 0,
  plans: 0,
  empty: 0,
  complete: 0,
  short: 0,
  stages: 0,
  steps: 0,
  moments: 0,
  planning: 0,
  cpu: 0,
  longest: { milliseconds: 0, label: "", stages: 0 },
  noSpare: {},
  reasons: {},
  violations: {},
});

const formatPlan = (plan: Plan): string =>
  `${plan.stages.map(({ title, steps }) => `  - ${title} [${steps.map(({ kind, member }) => `${kind} ${member}`).join(", ")}]`).join("\n")}\n  = ${plan.problems.map(({ code, message }) => `${code} ${message}`).join("; ")}`;

export type Planner = (...given: Parameters<typeof converge>) => Plan;

/** Also plans again from every step boundary, as after a kill, and with each further member lost. */
export function proveAgain(world: World, tally: Tally, planner?: Planner): void {
  const plan = prove(world, tally, planner);
  const complete = plan.problems.length === 0;
  for (const { what, facts, nothingLost } of interruptions(plan)) {
    const then = prove({ ...world, facts, label: () => `${world.label()}, ${what}` }, tally, planner);
    tally.replanned += 1;
    if (nothingLost && complete && then.problems.length > 0)
      note(
        tally,
        "after an interruption, the next run does not reach the end of the plan",
        `${world.label()}, ${what}`,
        then,
      );
  }
}

export function prove(world: World, tally: Tally, planner: Planner = converge): Plan {
  const { label, request, facts } = world;
  const begin = performance.now();
  const plan = planner(request, facts, []);
  tally.planning += performance.now() - begin;
  count(tally, plan);
  if (plan.stages.length > tally.longest.stages)
    tally.longest = { milliseconds: uncachedCost(world), label: label(), stages: plan.stages.length };
  const verdict = judge(request, plan);
  tally.moments += verdict.moments;
  for (const [why, times] of Object.entries(verdict.noSpare)) tally.noSpare[why] = (tally.noSpare[why] ?? 0) + times;
  const violations = [...verdict.violations];
  if (planner(request, plan.after, []).stages.length > 0) violations.push("planning again finds more steps");
  if (!plan.stages.every(isPlainStage)) violations.push("a plan is different after conversion to JSON");
  for (const violation of violations) note(tally, violation, label(), plan);
  return plan;
}

function count(tally: Tally, plan: Plan): void {
  tally.plans += 1;
  tally.stages += plan.stages.length;
  for (const { steps } of plan.stages) tally.steps += steps.length;
  if (isEmpty(plan)) tally.empty += 1;
  if (plan.problems.length > 0) tally.short += 1;
  else tally.complete += 1;
  for (const code of new Set(plan.problems.map((problem) => problem.code)))
    tally.reasons[code] = (tally.reasons[code] ?? 0) + 1;
}

/** Milliseconds of CPU to make a plan without a cache. */
function uncachedCost({ request, facts }: World): number {
  const begin = cpu();
  converge(request, structuredClone(facts), []);
  return cpu() - begin;
}

const plainSteps = new WeakSet<Stage["steps"]>();

function isPlainStage({ steps }: Stage): boolean {
  if (plainSteps.has(steps)) return true;
  if (isPlain(steps)) plainSteps.add(steps);
  return plainSteps.has(steps);
}

/** Whether JSON can represent the value. Properties that are undefined are omitted, which has the same meaning. */
function isPlain(value: unknown): boolean {
  if (value === null || value === undefined || typeof value === "string" || typeof value === "boolean") return true;
  if (typeof value === "number") return Number.isFinite(value);
  if (Array.isArray(value)) return value.every((entry) => entry !== undefined && isPlain(entry));
  return typeof value === "object" && Object.getPrototypeOf(value) === Object.prototype
    ? Object.values(value).every(isPlain)
    : false;
}

function note(tally: Tally, violation: string, label: string, plan: Plan): void {
  const entry = (tally.violations[violation] ??= { count: 0, example: `${label}\n${formatPlan(plan)}` });
  entry.count += 1;
}

/** Milliseconds of CPU that this process has used. */
export function cpu(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000;
}
