/** Plan, ask and apply: what all jobs share that change a cluster. */
import { QuorateError } from "../../base/errors/errors.js";
import type { Spec } from "../../cluster-file/spec.js";
import type { ApplyOptions, Report } from "../../engine/apply/apply.js";
import { problemsLeft } from "../../engine/conformance/problems.js";
import { proveHealth } from "../../engine/observe/health.js";
import { isEmpty, refused, type Plan } from "../../engine/plan/plan.js";
import { applyPlan } from "../../use-cases/change/apply-plan.js";
import { planAgain } from "../../use-cases/change/plan-again.js";
import { settledPlan } from "../../use-cases/change/settled-plan.js";
import type { PlanOptions, Survey } from "../../use-cases/change/survey.js";
import type { Site } from "../../world/upkeep-world.js";
import type { World } from "../../world/world.js";
import { obtainConsent, type NameOptions } from "../consent.js";
import type { Context } from "../context.js";
import { inPhase } from "../job.js";
import { replaceClusterFile } from "../write-cluster-file.js";
import type { ChangeOptions } from "./options.js";
import { hasEnded, type ChangeResult } from "./result.js";

/** One change of one cluster. */
export interface Change {
  readonly spec: Spec;
  readonly world: World;
  /** The goal, and what the plan is allowed to do. */
  readonly planning: PlanOptions;
  /** The text for `confirm`. */
  readonly question: string;
  readonly needsName?: boolean;
  /** A new text of the cluster file. It is written once the caller agrees. */
  readonly rewrite?: string;
  /** Adds to the survey what only this plan needs. */
  readonly closer?: (surveyed: Survey) => Promise<Survey>;
  /** Applies the plan in place of `applyPlan`. */
  readonly apply?: typeof applyPlan;
}

type Options = ChangeOptions & NameOptions;

/** Short, since a member that is down uses all of it while the operator waits for the reason of a failure. */
const healthAfterFailureMs = 2_000;

/** Plans and asks again when the cluster changed between planning and applying. */
export function makeChange(context: Context, change: Change, options: Options): Promise<ChangeResult> {
  const { spec, world, planning, closer } = change;
  return withPlanningAgain(options, async () =>
    carryOut(context, change, options, await settledPlan(spec, world, planning, closer)),
  );
}

/** @param once plans, asks and applies */
export function withPlanningAgain(options: Options, once: () => Promise<ChangeResult>): Promise<ChangeResult> {
  if (options.planAgain === false) return once();
  return planAgain(once, () => void options.onEvent?.({ type: "planning-again" }));
}

/** Ask for one plan, and apply it. @throws QuorateError E_CHANGED when it has to be made again */
export function carryOut(
  context: Context,
  change: Change,
  options: Options,
  { surveyed: survey, plan }: { readonly surveyed: Survey; readonly plan: Plan },
): Promise<ChangeResult> {
  const { spec, world, planning, rewrite, apply = applyPlan } = change;
  let file = rewrite;
  return askAndRun(context, options, {
    ...change,
    plan,
    survey,
    async prepare() {
      const written = await context.readText();
      // The file first: if this run is interrupted, `up` continues it.
      if (rewrite !== undefined && rewrite !== written) await replaceClusterFile(spec.file, rewrite);
      file ??= written;
    },
    apply: (run) => apply({ ...planning, ...run, spec, world, survey, plan, file, steal: options.stealLock ?? false }),
  });
}

/** A plan, and the way to apply it. */
interface PlannedChange extends Site, Pick<Change, "question" | "needsName">, Pick<ChangeResult, "plan" | "survey"> {
  /** Called once the caller agrees. */
  prepare?(): Promise<void>;
  apply(run: Pick<ApplyOptions, "command" | "listen" | "signal">): Promise<Report>;
}

/** Like `carryOut`, with or without hosts. */
export async function askAndRun(context: Context, options: Options, change: PlannedChange): Promise<ChangeResult> {
  const { plan, survey } = change;
  options.onEvent?.({ type: "planned", plan, survey });
  const outcome = outcomeOf(plan);
  const planned: ChangeResult = { outcome, plan, survey, report: undefined, problems: plan.problems };
  const isToRun = outcome === "planned" && options.dryRun !== true;
  const result = isToRun ? await askAndApply(context, change, options) : planned;
  options.onEvent?.({ type: "result", result });
  return result;
}

function outcomeOf(plan: Plan): ChangeResult["outcome"] {
  if (refused(plan)) return "refused";
  if (!isEmpty(plan)) return "planned";
  return plan.problems.some(({ severity }) => severity === "degraded") ? "degraded" : "done";
}

async function askAndApply(context: Context, change: PlannedChange, options: Options): Promise<ChangeResult> {
  const { spec, world, plan, survey, question, needsName = false } = change;
  demandNotAborted(options);
  await obtainConsent(options, { cluster: spec.name, text: question, plan, needsName });
  demandNotAborted(options);
  await change.prepare?.();
  const report = await inPhase(options, "apply", () =>
    change.apply({
      command: context.command,
      listen: (event) => void options.onEvent?.({ type: "run", event }),
      signal: options.signal,
    }),
  );
  const { outcome, deviations } = report;
  const problems = outcome === "degraded" ? problemsLeft(deviations, plan.problems) : plan.problems;
  const needsHealth = outcome === "failed" && options.checkHealth !== false;
  const health = needsHealth ? await proveHealth(spec, world.cluster, healthAfterFailureMs) : undefined;
  return { outcome, plan, survey, report, problems, health };
}

/** @throws QuorateError E_INTERRUPTED */
export function demandNotAborted({ signal }: Pick<ChangeOptions, "signal">): void {
  if (signal?.aborted === true) throw new QuorateError("E_INTERRUPTED", "stopped before the next change");
}

/** Like `makeChange`, for a change that leaves the cluster running: the result has the members' health. */
export async function changeAndCheck(context: Context, change: Change, options: Options): Promise<ChangeResult> {
  const result = await makeChange(context, change, options);
  if (!hasEnded(result) || options.dryRun === true || options.checkHealth === false) return result;
  // With kubeadm, a member that was removed on request stays in the file until its node joins again.
  const members = change.spec.members.filter(({ name }) => change.planning.remove?.includes(name) !== true);
  return { ...result, health: await proveHealth({ members }, change.world.cluster) };
}

export const applyQuestion = ({ name }: Spec): string => `Apply this plan to cluster "${name}"?`;
