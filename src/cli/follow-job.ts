/** Shows the progress of a job's transfers, and lets Ctrl-C abort the job while it transfers or applies. */
import { milliseconds } from "../base/time/monotonic.ts";
import { restOfRepair, type RestOfRepair } from "../engine/apply/rest-of-repair.ts";
import type { JobEvent } from "../jobs/events.ts";
import type { JobOptions } from "../jobs/run/job.ts";
import { movedText, transferLine } from "../render/progress.ts";
import { leavingSignal, onInterrupt, type Interrupt } from "./interrupt.ts";
import type { Session } from "./session.ts";
import { surveyView } from "./survey-view.ts";

export type OnEvent = NonNullable<JobOptions["onEvent"]>;

/** At other times nothing is half done, so Ctrl-C keeps its usual meaning. */
export function followJob(session: Session, onEvent?: OnEvent): JobOptions {
  const stop = new AbortController();
  const showProgress = progressView(session);
  const showSurvey = surveyView(session);
  let interrupt: Interrupt | undefined;
  let planned: Extract<JobEvent, { type: "planned" }> | undefined;
  let rest: RestOfRepair | undefined;
  return {
    signal: AbortSignal.any([stop.signal, leavingSignal]),
    onEvent(event) {
      showSurvey(event);
      if (event.type === "progress") showProgress(event);
      if (event.type === "planned") [planned, rest] = [event, undefined];
      if (event.type === "run" && event.event.type === "stage-started")
        rest = planned && restOfRepair(planned.survey.spec, planned.plan, event.event.stage);
      if (event.type === "phase-started" && (event.phase === "transfer" || event.phase === "apply")) {
        interrupt = onInterrupt(session, undefined, undefined, () => rest?.next);
        interrupt.signal.addEventListener("abort", () => stop.abort());
      }
      if (event.type === "phase-ended" && event.phase !== "files") interrupt?.release();
      if (event.type === "phase-ended" && (event.phase === "transfer" || event.phase === "files")) session.live([]);
      // A release may have been fetched for the plan.
      if (event.type === "planned") session.live([]);
      return onEvent?.(event);
    },
  };
}

function progressView(session: Session): (event: Extract<JobEvent, { type: "progress" }>) => void {
  let last = { what: "", at: 0 };
  return ({ what, done, total }) => {
    if (!session.terminal.interactive || session.json) return;
    if (what === last.what && milliseconds() - last.at < 100) return;
    last = { what, at: milliseconds() };
    session.live([transferLine(what, done === 0 ? "" : movedText({ done, total }), session.layout.width - 1)]);
  };
}
