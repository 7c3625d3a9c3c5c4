/** Prints the plans, runs and results of a job that changes a cluster, and puts its questions to the operator. */
import type { ChangeOptions } from "../jobs/run/options.ts";
import type { Question } from "../jobs/run/consent.ts";
import type { Context } from "../jobs/connect/context.ts";
import type { JobEvent } from "../jobs/events.ts";
import { isEmpty, refused } from "../engine/plan/plan.ts";
import { planLines } from "../render/plan-text.ts";
import { fitted, wrap } from "../render/wrap.ts";
import { demandConsent } from "./ask.ts";
import { followJob, type OnEvent } from "./follow-job.ts";
import { viewOf, type View } from "./live-view.ts";
import { printResult } from "./print-result.ts";
import type { Session } from "./session.ts";
import { demandName, demandNamedCluster, demandTypedName, type NameOptions } from "./typed-name.ts";
import type { RevertOptions } from "../jobs/run/applied/compare-file.ts";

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
