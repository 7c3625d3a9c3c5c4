/** `quorate doctor --fix` for the page: one repair, with consent to its plan. */
import { byHand, quorate } from "../../../base/errors/advice.js";
import type { Connection } from "../../../cluster-file/connection.js";
import { adviceFor } from "../../../platforms/of-cluster.js";
import { QuorateError } from "../../../base/errors/errors.js";
import { sha256Of } from "../../../base/files/digest.js";
import type { Report } from "../../../engine/apply/apply.js";
import { repairFor, type NoRepair, type Repair } from "../../../engine/diagnosis/repair.js";
import type { Diagnosis } from "../../../engine/diagnosis/diagnosis.js";
import type { Finding } from "../../../engine/diagnosis/finding.js";
import { digestOf } from "../../../engine/plan/digest.js";
import type { Plan } from "../../../engine/plan/plan.js";
import type { Decide } from "../../../library/change/prepared.js";
import type { Question } from "../../../library/consent.js";
import type { Context } from "../../../library/context.js";
import type { JobEvent } from "../../../library/events.js";
import { examineForRepair } from "../../../library/inspect/doctor.js";
import { runRepair } from "../../../library/upkeep/run-repair.js";
import { coordinationSentences, unlistedLeases } from "../../../render/coordination-text.js";
import { keysAccessOf } from "../../../render/restore-text.js";
import type { Survey } from "../../../use-cases/change/survey.js";
import type { IncidentCause } from "../incident-state.js";
import type { PlanView } from "../views.js";
import type { Watched } from "../watched.js";
import { planView } from "./plan-view.js";
import { repairContext } from "./repair-context.js";
import { endOf, type PlannedTask, type Task } from "./task.js";

export const fixCommand = "quorate doctor --fix";

const asPage = { planAgain: false, checkHealth: false };

/** @param acceptsLoss the operator has seen what the repair gives up */
export function fixTask(watched: Watched, acceptsLoss: boolean): Task {
  return {
    async plan({ connection }) {
      const context = repairContext(watched, connection, { command: "quorate serve" });
      const { repair, diagnosis } = await examine(context, watched.signal);
      if (repair.kind === "none") return withoutRepair(repair, diagnosis, connection);
      const notes: string[] = [];
      const onEvent = (event: JobEvent): void => void notes.push(...leadersIn(event));
      const options = { ...asPage, dryRun: true, signal: watched.signal, onEvent };
      const { plan, survey } = await runRepair(context, repair, options);
      const task = shown(repair, plan, survey);
      return { ...task, plan: { ...task.plan, summary: [task.plan.summary, ...notes].join(" ") } };
    },
    async run({ connection }, { command, file, listen, signal }, admit) {
      const context = repairContext(watched, connection, { command, text: file });
      const { repair, diagnosis, evidence } = await examine(context, signal);
      if (repair.kind === "none") return void admit(withoutRepair(repair, diagnosis, connection));
      let plans = 0;
      const decide: Decide = async ({ plan, survey }) => {
        plans += 1;
        if (plans === 1) return admit(shown(repair, plan, survey)) ? "go-on" : "leave";
        // A further trouble needs a consent of its own. The defragmentation after a compaction was announced.
        return repair.kind === "shrink" ? "go-on" : "leave";
      };
      let report: Report | undefined;
      function onEvent(event: JobEvent): void {
        if (event.type === "run") listen(event.event);
        if (event.type === "result") report = event.result.report ?? report;
      }
      function confirm({ needsName }: Question): true {
        if (!needsName || acceptsLoss) return true;
        throw new QuorateError("E_NOT_CONFIRMED", "this repair may lose writes; nothing was changed", {
          next: "read in the plan which writes may be lost, and confirm that loss when you start the repair again",
        });
      }
      await runRepair({ ...context, decide }, repair, { ...asPage, signal, onEvent, confirm, copyFrom: evidence });
      return report && endOf(report);
    },
  };
}

/** @returns what a restore or a recovery does about leaders, locks and leases */
function leadersIn(event: JobEvent): string[] {
  if (event.type !== "restore-chosen" && event.type !== "diagnosed") return [];
  if (event.type === "diagnosed" && event.recovery.diagnosis.hasUnlistedLeases === true) return [unlistedLeases];
  const { coordination } = event.type === "diagnosed" ? event.recovery.diagnosis : event.restore;
  const access = event.type === "diagnosed" ? undefined : keysAccessOf(event.spec, event.restore);
  return coordination === undefined || coordination === "unread" ? [] : coordinationSentences(coordination, access);
}

async function examine(context: Context, signal: AbortSignal) {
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

function shown(repair: Repair, plan: Plan, { observation }: Survey): PlannedTask {
  const view = planView(plan, observation.hosts);
  const { finding, mayLoseData } = repair;
  const goesOn = repair.kind === "shrink" && repair.keep !== undefined && repair.defragments;
  return {
    plan: goesOn ? { ...view, summary: `${view.summary} Then the members are defragmented, one at a time.` } : view,
    digest: digestOfRepair(repair, plan),
    cause: causeOf(finding),
    loses: mayLoseData ? (finding.loses ?? "writes that the members have acknowledged") : undefined,
  };
}

/** The other plans name revisions, which grow with every write and with the time. Consent is to their steps. */
function digestOfRepair({ kind, mayLoseData }: Repair, plan: Plan): string {
  const outline = plan.stages.map(({ steps }) => steps.map((step) => `${step.kind} ${step.member}`));
  return sha256Of(
    JSON.stringify([kind, mayLoseData, kind === "rebuild" || kind === "start" ? digestOf(plan) : outline]),
  );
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
