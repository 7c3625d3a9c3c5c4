/** Prepare, decide, ask and apply: what all jobs share that change a cluster. */
import { hasCode } from "../../adapters/pki/files.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { replaceClusterFile } from "../../cluster-file/write-file.ts";
import { restOfRepair, withProblemsAfter } from "../../engine/apply/rest-of-repair.ts";
import { settleUsers } from "../../engine/apply/settle-users.ts";
import { problemsLeft } from "../../engine/conformance/problems.ts";
import { proveHealth } from "../../engine/observe/health.ts";
import { goals } from "../../engine/plan/goals/goals.ts";
import { isEmpty, isRepair, refused, type Plan, type Problem } from "../../engine/plan/plan.ts";
import { hasHosts } from "../../world/upkeep-world.ts";
import type { World } from "../../world/world.ts";
import type { Context } from "../connect/context.ts";
import { applyPlan } from "./apply-plan.ts";
import type { Planned } from "./compare-before-adding.ts";
import { obtainConsent, type NameOptions } from "./consent.ts";
import { inPhase, inSurvey, progressOf } from "./job.ts";
import { memberStates } from "./member-states.ts";
import type { ChangeOptions, TrialOptions } from "./options.ts";
import { planAgain } from "./plan-again.ts";
import { tryPlan } from "./preflight/try-plan.ts";
import { preparedOf, unapplied, type Applicable, type Prepared } from "./prepared.ts";
import { hasEnded, type ChangeResult } from "./result.ts";
import { secureReleases } from "./secure-releases.ts";
import { settledPlan } from "./settled-plan.ts";
import { shareRecords } from "./share-records.ts";
import { sideEffectsOf } from "./side-effects.ts";
import type { PlanOptions, Survey } from "./survey/survey.ts";
import { takeOverLostMember } from "./take-over-drill.ts";
import { withUsualRemedies } from "./usual-remedies.ts";
import { checkFile, withFileChecked, type FileCheck } from "./applied/guard-plan.ts";

/** One change of one cluster. */
export interface Change {
  readonly spec: Spec;
  readonly world: World;
  /** The goal, and what the plan is allowed to do. */
  readonly planning: PlanOptions;
  /** The text for `confirm`. */
  readonly question: string;
  readonly needsName?: boolean;
  /** The writes that the change gives up, as a phrase. */
  readonly loses?: string | undefined;
  /** A new text of the cluster file. It is written once the caller agrees. */
  readonly rewrite?: string;
  /** No cluster file has this spec, so the run records none, and `undo` does not return to it. */
  readonly withoutFile?: boolean;
  /** Adds to the survey what only this plan needs. */
  readonly closer?: (surveyed: Survey) => Promise<Survey>;
  /** Finds what else refuses a plan that has steps. */
  readonly obstaclesTo?: (surveyed: Survey, plan: Plan) => Promise<readonly Problem[]>;
  /** Applies the plan in place of `applyPlan`. */
  readonly apply?: typeof applyPlan;
}

/** The first plan of a job that has made it by itself, and may have compared its cluster file too. */
export interface FirstPlan extends Planned {
  readonly check?: FileCheck;
}

type Options = ChangeOptions & NameOptions & TrialOptions;

/** Short, since a member that is down uses all of it while the operator waits for the reason of a failure. */
const healthAfterFailureMs = 2_000;

/**
 * Prepares and asks again when the cluster changed between planning and applying.
 * @param first the first plan, of a job that has made it by itself
 */
export function makeChange(
  context: Context,
  change: Change,
  options: Options,
  first?: FirstPlan,
): Promise<ChangeResult> {
  const unused = [first];
  return planAgain(
    async () => carryOut(context, await prepare(context, change, options, unused.pop()), options),
    options,
  );
}

/**
 * Everything before consent, for a change on hosts. A repair is tried there, and leaves nothing.
 * @param planned of a job that has surveyed and planned by itself
 */
export async function prepare(
  context: Context,
  change: Change,
  options: Options,
  planned?: FirstPlan,
): Promise<Prepared> {
  const { spec, planning, closer, rewrite, loses, needsName = false, apply = applyPlan } = change;
  const found = planned ?? (await inSurvey(options, spec, () => settledPlan(spec, change.world, planning, closer)));
  const { surveyed: survey } = found;
  const check =
    planned?.check ?? (await checkFile(context, change.world, survey, found.plan.goal, { ...options, rewrite }));
  const checked = { surveyed: survey, plan: withFileChecked(survey, found.plan, check) };
  const { plan: secured, world } = await secureReleases(checked, change.world, progressOf(options));
  const stealsLock = options.stealLock ?? false;
  const trials = needsTrials(secured, options)
    ? await tryPlan({ surveyed: survey, plan: secured }, world, { command: context.command, stealsLock })
    : undefined;
  const ofJob = refused(secured) || isEmpty(secured) ? undefined : await change.obstaclesTo?.(survey, secured);
  const tried = withObstacles(secured, [...(trials?.obstacles ?? []), ...(ofJob ?? [])]);
  // A repair that is continued may have its data in place already.
  const plan = restOfRepair(spec, tried, 0) === undefined ? tried : withProblemsAfter(spec, tried);
  let file = rewrite;
  async function recordFile(): Promise<void> {
    const text = change.withoutFile === true ? undefined : (file ?? (await context.readText()));
    if (text !== undefined) await check.record(text);
  }
  return preparedOf({
    recordFile,
    plan,
    survey,
    site: { spec, world },
    trials,
    question: { cluster: spec.name, text: change.question, plan, needsName },
    async onConsent() {
      if (change.withoutFile === true) return;
      const written = await context.readText();
      // The file first: if this run is interrupted, `up` continues it.
      if (rewrite !== undefined && rewrite !== written) await replaceClusterFile(spec.file, rewrite);
      const { addedUsers } = survey;
      if (addedUsers !== undefined && goals[plan.goal].fulfilsFile === true && context.isAppliedFile !== true) {
        const { writeUsers } = await import("./users-in-file.ts");
        // A file that cannot be written loses nothing, since the next survey finds the same users.
        file = (await writeUsers(context, spec, addedUsers).catch(ifReadOnly)) ?? file;
      }
      file ??= written;
    },
    run: (run) => apply({ ...planning, ...run, spec, world, survey, plan, file, recordFile, loses, steal: stealsLock }),
  });
}

function ifReadOnly(error: unknown): undefined {
  if (hasCode(error, "EACCES", "EPERM", "EROFS")) return undefined;
  throw error;
}

const needsTrials = (plan: Plan, { dryRun, skipHostChecks }: Options): boolean =>
  (isRepair(plan.goal) || plan.goal === "drilled") &&
  dryRun !== true &&
  skipHostChecks !== true &&
  !refused(plan) &&
  !isEmpty(plan);

function withObstacles(plan: Plan, obstacles: readonly Problem[]): Plan {
  if (obstacles.length === 0) return plan;
  return { ...plan, stages: [], after: plan.before, problems: [...plan.problems, ...obstacles] };
}

/**
 * Report what was prepared, and apply it unless it is left.
 * @throws QuorateError E_NOT_CONFIRMED; E_CHANGED when it has to be prepared again
 */
export async function carryOut(context: Context, prepared: Prepared, options: Options): Promise<ChangeResult> {
  options.onEvent?.({ type: "planned", plan: prepared.plan, survey: prepared.survey });
  const isLeft = options.dryRun === true || (await context.decide?.(prepared)) === "leave";
  if (prepared.kind === "nothing-to-do" && !isLeft) await prepared.recordFile?.();
  const result =
    prepared.kind === "plan" && !isLeft ? await askAndApply(context, prepared, options) : unapplied(prepared);
  options.onEvent?.({ type: "result", result });
  return result;
}

async function askAndApply(context: Context, prepared: Applicable, options: Options): Promise<ChangeResult> {
  const { survey, question } = prepared;
  const { spec, world } = prepared.site;
  demandNotAborted(options);
  await obtainConsent(options, question);
  demandNotAborted(options);
  await prepared.onConsent?.();
  if (hasHosts(prepared.site) && context.isWithinDrill !== true) {
    const text = await takeOverLostMember(prepared.site, prepared.plan, context.command);
    if (text !== undefined) options.onEvent?.({ type: "finishing-drill", text });
  }
  const report = await inPhase(options, "apply", () =>
    prepared.run({
      command: context.command,
      listen: (event) => void options.onEvent?.({ type: "run", event }),
      signal: options.signal,
    }),
  );
  const { outcome, deviations, undone, rest } = report;
  // After any other end, the way back may need a snapshot that this machine can read.
  if (outcome === "done" || (outcome === "degraded" && deviations.length === 0)) await world.ledger.sealSnapshots();
  const isInPlace = outcome === "done" || rest !== undefined;
  const plan = isInPlace ? withProblemsAfter(spec, prepared.plan, rest) : prepared.plan;
  const { problems } =
    outcome === "degraded"
      ? withUsualRemedies(spec, { ...plan, problems: problemsLeft(deviations, plan.problems) })
      : plan;
  const needsHealth = outcome === "failed" && options.checkHealth !== false;
  const health = needsHealth ? await proveHealth(spec, world.cluster, healthAfterFailureMs) : undefined;
  const site = { spec: survey.spec, world };
  const members = needsHealth && isRepair(plan.goal) && hasHosts(site) ? await memberStates(site) : undefined;
  const sideEffects = hasHosts(site) ? await sideEffectsOf(plan, site, outcome) : [];
  return {
    outcome,
    plan,
    survey,
    report,
    problems,
    health,
    ...(members && { members }),
    ...(undone && { undone }),
    ...(sideEffects.length > 0 && { sideEffects }),
  };
}

/** @throws QuorateError E_INTERRUPTED */
export function demandNotAborted({ signal }: Pick<ChangeOptions, "signal">): void {
  if (signal?.aborted === true) throw new QuorateError("E_INTERRUPTED", "stopped before the next change");
}

/** Like `makeChange`, for a change that leaves the cluster running: the result has the members' health. */
export async function changeAndCheck(
  context: Context,
  change: Change,
  options: Options,
  first?: FirstPlan,
): Promise<ChangeResult> {
  const result = await makeChange(context, change, options, first);
  if (!hasEnded(result) || options.dryRun === true) return result;
  // A run has shared the records by itself.
  if (result.report === undefined) {
    await settleUsers(change.spec, change.world);
    await shareRecords(change, context.command);
  }
  if (options.checkHealth === false) return result;
  // With kubeadm, a member that was removed on request stays in the file until its node joins again.
  const members = change.spec.members.filter(({ name }) => change.planning.remove?.includes(name) !== true);
  return { ...result, health: await proveHealth({ members }, change.world.cluster) };
}

export const applyQuestion = ({ name }: Spec): string => `Apply this plan to cluster "${name}"?`;
