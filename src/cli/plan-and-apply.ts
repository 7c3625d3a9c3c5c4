/** Plan, ask, apply, report: what all verbs that change a cluster share. */
import { readFile } from "node:fs/promises";
import { applyPlan } from "../use-cases/change/apply-plan.js";
import type { Report } from "../engine/apply/apply.js";
import { problemsLeft } from "../engine/conformance/problems.js";
import { proveHealth } from "../engine/observe/health.js";
import { isEmpty, refused, type Goal, type Plan } from "../engine/plan/plan.js";
import { failureLines, problemLines } from "../render/error-text.js";
import { healthSummary } from "../render/health-lines.js";
import { nothingToDo, planLines } from "../render/plan-text.js";
import type { Spec } from "../cluster-file/spec.js";
import { planAgain } from "../use-cases/change/plan-again.js";
import { settledPlan } from "../use-cases/change/settled-plan.js";
import type { PlanOptions, Survey } from "../use-cases/change/survey.js";
import type { World } from "../world/world.js";
import { onInterrupt } from "./interrupt.js";
import { viewOf, type View } from "./live-view.js";
import { exit, type Session } from "./session.js";
import { replaceClusterFile } from "./write-cluster-file.js";

export interface RunRequest {
  readonly goal: Goal;
  /** What the operator allows the plan to do. */
  readonly planning?: Omit<PlanOptions, "goal">;
  readonly steal?: boolean | undefined;
  /** Text of the cluster file to apply, when it is not the one on disk. It is written once the operator agrees. */
  readonly file?: string;
  /** Adds to the survey what only this plan needs. */
  readonly closer?: (surveyed: Survey) => Promise<Survey>;
  /** Applies the plan in place of `applyPlan`. */
  readonly apply?: typeof applyPlan;
  /** Called after the plan was printed. Throws unless the operator agrees. */
  readonly consent: (plan: Plan) => Promise<void>;
}

export interface RunResult {
  readonly plan: Plan;
  /** undefined when there was nothing to do, or the plan was refused. */
  readonly report: Report | undefined;
  readonly code: number;
}

/** Plans and asks again when the cluster changed between planning and applying. */
export const planAndApply = (session: Session, spec: Spec, world: World, run: RunRequest): Promise<RunResult> =>
  planAgain(
    () => planAndApplyOnce(session, spec, world, run),
    () => session.note("The cluster changed between planning and applying; this is the new plan."),
  );

async function planAndApplyOnce(session: Session, spec: Spec, world: World, run: RunRequest): Promise<RunResult> {
  const planned = await settledPlan(spec, world, { ...run.planning, goal: run.goal }, run.closer);
  return askAndApply(session, spec, world, run, planned);
}

/** Print a plan, ask, apply it and report. @throws QuorateError E_CHANGED when it has to be made again */
export async function askAndApply(
  session: Session,
  spec: Spec,
  world: World,
  run: Omit<RunRequest, "goal" | "closer">,
  { surveyed, plan }: { readonly surveyed: Survey; readonly plan: Plan },
): Promise<RunResult> {
  const planning = run.planning ?? {};
  if (refused(plan) || isEmpty(plan)) return { plan, report: undefined, code: printNoRun(session, plan) };
  session.print(...planLines(plan, { ...session.layout, versionSource: surveyed.versionSource }));
  await run.consent(plan);
  const written = await readFile(spec.file, "utf8").catch(() => undefined);
  const { file = written } = run;
  // The file first: if this run is interrupted, `quorate up` continues it.
  if (file !== undefined && file !== written) await replaceClusterFile(spec.file, file);
  const view = viewOf(session, surveyed);
  const interrupt = onInterrupt(session);
  try {
    const report = await (run.apply ?? applyPlan)({
      ...(file !== undefined && { file }),
      ...{ spec, world, survey: surveyed, plan, ...planning, command: session.command, listen: view.show },
      ...{ signal: interrupt.signal, steal: run.steal ?? false },
    });
    view.end();
    return { plan, report, code: await printOutcome(session, spec, world, plan, report, view) };
  } finally {
    view.end();
    interrupt.release();
  }
}

function printNoRun(session: Session, plan: Plan): number {
  const stuck = refused(plan);
  session.event({ type: stuck ? "refused" : "nothing-to-do", cluster: plan.cluster, problems: plan.problems });
  if (stuck) session.note(...planLines(plan, { ...session.layout, versionSource: "" }));
  else {
    session.note(...plan.problems.flatMap((problem) => problemLines(problem, session.layout)));
    session.print(nothingToDo(plan));
  }
  if (stuck) return exit.trouble;
  return plan.problems.some(({ severity }) => severity === "degraded") ? exit.degraded : exit.done;
}

async function printOutcome(
  session: Session,
  spec: Spec,
  world: World,
  { problems }: Plan,
  { outcome, failure, deviations }: Report,
  view: View,
): Promise<number> {
  if (outcome === "done") return exit.done;
  if (outcome === "degraded") {
    const left = problemsLeft(deviations, problems);
    session.note(...left.flatMap((problem) => problemLines(problem, session.layout)));
    return exit.degraded;
  }
  if (outcome === "interrupted") {
    session.note("Stopped after the current stage. Run the same command again to continue.");
    return exit.interrupted;
  }
  if (session.json || failure === undefined) return exit.trouble;
  // The timeout is short: a member that is down uses all of it, while the operator waits for the reason.
  const cluster = [
    ...healthSummary(await proveHealth(spec, world.cluster, 2_000)),
    "later stages were not started",
  ].join("; ");
  const failed = Object.entries(view.progress.members).flatMap(([member, { title, failure: own }]) =>
    own === undefined ? [] : [{ member, title, failure: own }],
  );
  const failures = failed.length > 0 ? failed : [{ member: undefined, title: "the run", failure }];
  session.warn(...failures.flatMap((one) => failureLines({ ...one, cluster }, session.layout)));
  return exit.trouble;
}
