/** `quorate doctor --fix` for the page: one repair, with consent to its plan. */
import { byHand, quorate } from "../../../base/errors/advice.ts";
import type { Connection } from "../../../cluster-file/connection.ts";
import { adviceFor } from "../../../platforms/of-cluster.ts";
import { QuorateError } from "../../../base/errors/errors.ts";
import { sha256Of } from "../../../base/files/digest.ts";
import type { Report } from "../../../engine/apply/apply.ts";
import { repairFor, type NoRepair, type Repair } from "../../../engine/diagnosis/repair.ts";
import type { Diagnosis } from "../../../engine/diagnosis/diagnosis.ts";
import type { Finding } from "../../../engine/diagnosis/finding.ts";
import { digestOf } from "../../../engine/plan/digest.ts";
import type { Plan } from "../../../engine/plan/plan.ts";
import type { Decide } from "../../../jobs/run/prepared.ts";
import type { Context } from "../../../jobs/connect/context.ts";
import type { JobEvent } from "../../../jobs/events.ts";
import { examineForRepair } from "../../../jobs/doctor/doctor.ts";
import type { Examination } from "../../../jobs/doctor/examination.ts";
import { runRepair } from "../../../jobs/doctor/run-repair.ts";
import { freshExaminationMs } from "../../../jobs/heal/policy.ts";
import type { Survey } from "../../../jobs/run/survey/survey.ts";
import type { ClusterFile } from "../cluster-files.ts";
import type { IncidentCause } from "../incident-state.ts";
import type { Acceptance, PlanView } from "../views.ts";
import type { Watched } from "../watched.ts";
import { stakesIn, stakesOfRepair, type Stakes } from "./fix-stakes.ts";
import { planView } from "./plan-view.ts";
import { repairContext } from "./repair-context.ts";
import { endOf, type PlannedTask, type Task } from "./task.ts";

export const fixCommand = "quorate doctor --fix";

// The dialog itself asks whether authentication may be switched off, so the plan is made in any case.
const asPage = { planAgain: false, checkHealth: false, acceptNoAuth: true };

export interface ShownFix {
  readonly examined: Examined;
  /** When that examination began, and when its plan was ready. */
  readonly begunAt: number;
  readonly shownAt: number;
  readonly file: ClusterFile | undefined;
}

/**
 * As on the command line, consent needs no second examination: the job surveys and plans by itself.
 * @returns undefined when it is old, or the members or the file have changed since
 */
function takeShown(watched: Watched): Examined | undefined {
  const { shownFix: shown, changedAt, loaded } = watched;
  watched.shownFix = undefined;
  if (shown === undefined || shown.file !== loaded || changedAt > shown.begunAt) return undefined;
  return Math.abs(Date.now() - shown.shownAt) <= freshExaminationMs ? shown.examined : undefined;
}

export function fixTask(watched: Watched, accepted: Acceptance): Task {
  return {
    async plan({ connection }, file) {
      const context = repairContext(watched, connection, { command: "quorate serve", text: file });
      watched.shownFix = undefined;
      const begun = { begunAt: Date.now(), file: watched.loaded };
      const examined = await examine(context, watched.signal);
      const { repair, diagnosis } = examined;
      if (repair.kind === "none") return withoutRepair(repair, diagnosis, connection);
      let stakes = stakesOfRepair(repair);
      const onEvent = (event: JobEvent): void => void (stakes = stakesIn(event, repair, connection) ?? stakes);
      const options = { ...asPage, dryRun: true, signal: watched.signal, onEvent };
      const { plan, survey } = await runRepair(context, repair, options);
      watched.shownFix = { ...begun, examined, shownAt: Date.now() };
      return shown(repair, plan, survey, stakes);
    },
    async run({ connection }, { command, file, listen, signal }, admit) {
      const context = repairContext(watched, connection, { command, text: file });
      const { repair, diagnosis, evidence } = takeShown(watched) ?? (await examine(context, signal));
      if (repair.kind === "none") return void admit(withoutRepair(repair, diagnosis, connection));
      let plans = 0;
      let stakes = stakesOfRepair(repair);
      const decide: Decide = async ({ plan, survey }) => {
        plans += 1;
        // A further trouble needs a consent of its own. The defragmentation after a compaction was announced.
        if (plans > 1) return repair.kind === "shrink" ? "go-on" : "leave";
        if (!admit(shown(repair, plan, survey, stakes))) return "leave";
        demandAccepted(stakes, accepted);
        return "go-on";
      };
      let report: Report | undefined;
      const onEvent = (event: JobEvent): void => {
        stakes = stakesIn(event, repair, connection) ?? stakes;
        if (event.type === "run") listen(event.event);
        if (event.type === "result") report = event.result.report ?? report;
      };
      const options = { ...asPage, signal, onEvent, confirm: () => true, copyFrom: evidence };
      await runRepair({ ...context, decide }, repair, options);
      return report && endOf(report);
    },
  };
}

/** @throws QuorateError E_NOT_CONFIRMED */
function demandAccepted({ loses, disablesAuth }: Stakes, { acceptsLoss, acceptsNoAuth }: Acceptance): void {
  if (loses !== undefined && acceptsLoss !== true)
    throw new QuorateError("E_NOT_CONFIRMED", "this repair may lose writes; nothing was changed", {
      next: "read in the plan which writes may be lost, and confirm that loss when you start the repair again",
    });
  if (disablesAuth === true && acceptsNoAuth !== true)
    throw new QuorateError("E_NOT_CONFIRMED", "this repair switches authentication off; nothing was changed", {
      next: "name the users under `auth` in the cluster file, or accept that when you start the repair again",
    });
}

interface Examined extends Examination {
  readonly repair: Repair | NoRepair;
}

async function examine(context: Context, signal: AbortSignal): Promise<Examined> {
  const examination = await examineForRepair(context, { signal });
  return { ...examination, repair: repairFor(examination.diagnosis, examination.evidence) };
}

const causeOf = ({ id, what, certainty, evidence, next, test }: Finding): IncidentCause => ({
  id,
  what,
  certainty,
  evidence,
  next,
  test,
});

function shown(repair: Repair, plan: Plan, { observation }: Survey, stakes: Stakes): PlannedTask {
  const view = planView(plan, observation.hosts);
  const { report, loses, disablesAuth } = stakes;
  const goesOn = repair.kind === "shrink" && repair.keep !== undefined && repair.defragments;
  return {
    plan: goesOn ? { ...view, summary: `${view.summary} Then the members are defragmented, one at a time.` } : view,
    digest: digestOfRepair(repair, plan, stakes),
    cause: causeOf(repair.finding),
    report,
    loses,
    disablesAuth,
  };
}

/** The other plans name revisions, which grow with every write and with the time. Consent is to steps and loss. */
function digestOfRepair({ kind }: Repair, plan: Plan, { loses, extent }: Stakes): string {
  const outline = plan.stages.map(({ steps }) => steps.map((step) => `${step.kind} ${step.member}`));
  const steps = kind === "rebuild" || kind === "start" ? digestOf(plan) : outline;
  return sha256Of(JSON.stringify([kind, loses !== undefined, extent, steps]));
}

function withoutRepair({ reason, finding }: NoRepair, diagnosis: Diagnosis, connection: Connection): PlannedTask {
  const nothing: PlanView = {
    summary: "Nothing to do: no fault was found.",
    refused: false,
    quorum: "",
    stages: [],
    problems: [],
  };
  if (reason === "no-fault") return { plan: nothing, digest: sha256Of(reason) };
  const message = finding?.what ?? diagnosis.summary;
  const next = finding?.next ?? diagnosis.next ?? adviceFor(connection, byHand`run ${quorate("doctor")}`).next;
  return {
    plan: {
      ...nothing,
      summary: "quorate cannot repair this by itself.",
      refused: true,
      problems: [{ code: "E_REFUSED", severity: "refuse", message, next }],
    },
    digest: sha256Of(reason),
    cause: finding && causeOf(finding),
  };
}
