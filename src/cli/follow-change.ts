/** Prints the plans, runs and results of a job that changes a cluster, and puts its questions to the operator. */
import type { ChangeOptions } from "../jobs/run/options.js";
import type { Question } from "../jobs/run/consent.js";
import type { Context } from "../jobs/connect/context.js";
import type { JobEvent } from "../jobs/events.js";
import { isEmpty, refused } from "../engine/plan/plan.js";
import { planLines } from "../render/plan-text.js";
import { fitted, wrap } from "../render/wrap.js";
import { demandConsent } from "./ask.js";
import { followJob, type OnEvent } from "./follow-job.js";
import { viewOf, type View } from "./live-view.js";
import { printResult } from "./print-result.js";
import type { Session } from "./session.js";
import { demandName, demandNamedCluster, demandTypedName, type NameOptions } from "./typed-name.js";
import type { RevertOptions } from "../jobs/run/applied/compare-file.js";

export interface Following extends NameOptions, RevertOptions {
  /** The verb prints the plan itself. */
  readonly dryRun?: boolean | undefined;
  readonly stealLock?: boolean | undefined;
  /** The command that shows the plan, for the advice when there is no terminal. */
  readonly preview?: string;
  /** Gets every event after it was printed. */
  readonly onEvent?: OnEvent;
}

/** @returns options for the job */
export function followChange(session: Session, context: Context, flags: Following): ChangeOptions {
  const { dryRun, stealLock, acceptRevert, fileTime } = flags;
  const print = dryRun === true ? undefined : changeView(session);
  const job = followJob(session, (event) => {
    print?.(event);
    return flags.onEvent?.(event);
  });
  async function confirm({ text, needsName }: Question): Promise<true> {
    if (needsName) {
      const spec = await context.readConnection();
      demandName(session, spec, flags);
      await demandTypedName(session, spec, flags, text);
    } else {
      await demandNamedCluster(session, context, flags);
      const lines = text.split("\n");
      const question = lines.pop() ?? "";
      const facts = lines.flatMap((line) => wrap(line, session.layout.width));
      await demandConsent(session, [...facts, question].join("\n"), flags);
    }
    return true;
  }
  return { ...job, confirm, dryRun, stealLock, acceptRevert, fileTime };
}

function changeView(session: Session): (event: JobEvent) => void {
  let view: View | undefined;
  return (event) => {
    if (event.type === "planned") {
      const { plan, survey } = event;
      if (!refused(plan) && !isEmpty(plan))
        session.print(...planLines(plan, { ...session.layout, versionSource: survey.versionSource }));
    }
    if (event.type === "planning-again")
      session.note("The cluster changed between planning and applying; this is the new plan.");
    if (event.type === "finishing-drill") session.note(...fitted([event.text], session.layout.width));
    if (event.type === "phase-started" && event.phase === "apply") view = viewOf(session);
    if (event.type === "run") view?.show(event.event);
    if (event.type === "phase-ended" && event.phase === "apply") view?.end();
    if (event.type === "members-removed") printRemoval(session, event);
    if (event.type === "result") printResult(session, event.result, view);
  };
}

function printRemoval(session: Session, event: Extract<JobEvent, { type: "members-removed" }>): void {
  session.event(event);
  session.print(`Removed: ${event.members.join(", ")}. The snapshot from before is:`, `  ${event.snapshot}`);
}
