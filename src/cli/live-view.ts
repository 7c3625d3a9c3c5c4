/** Shows events as they come: live lines on a terminal, plain lines elsewhere, one JSON value per line with --json. */
import type { RunEvent } from "../engine/apply/events.ts";
import { elapsed } from "../render/duration.ts";
import { eventLine, eventLines } from "../render/event-line.ts";
import { afterEvent, notBegun, progressLines, type Progress } from "../render/progress.ts";
import { eventJson } from "../render/run-json.ts";
import { spreadLines } from "../render/table.ts";
import { cut, fitted } from "../render/wrap.ts";
import type { Session } from "./session.ts";

export interface View {
  readonly progress: Progress;
  show(event: RunEvent): void;
  /** Remove the live lines. Nothing is rewritten after this. */
  end(): void;
}

/** Milliseconds between two updates of the live lines. */
const frame = 80;

/** They would repeat the plan, which has each step and the quorum after each stage. */
const details: readonly RunEvent["type"][] = ["step-done", "stage-done"];

export function viewOf(session: Session): View {
  if (session.json) return following((event) => session.event(eventJson(event)));
  if (session.terminal.interactive && !session.verbose) return liveView(session);
  const line = eventLines(session.verbose);
  return following((event) => {
    const text = line(event);
    const isShown = session.verbose || !details.includes(event.type);
    if (text !== undefined && isShown) session.print(...linesOf(event, text, session));
  });
}

/** Only a terminal cuts an interim message. The journal has all of it, and a failure names its cause again. */
function linesOf(event: RunEvent, text: string, { layout, verbose, terminal }: Session): string[] {
  const isCut = event.type === "waiting" && event.isInterim === true && terminal.interactive && !verbose;
  return isCut ? [cut(text.replaceAll("\n", " "), layout.width)] : fitted([text], layout.width);
}

function following(print: (event: RunEvent, progress: Progress) => void, end = (): void => undefined): View {
  let progress = notBegun;
  return {
    get progress() {
      return progress;
    },
    show(event) {
      progress = afterEvent(progress, event);
      print(event, progress);
    },
    end,
  };
}

function liveView(session: Session): View {
  const { layout } = session;
  const timer = setInterval(() => {
    if (view.progress.stage >= 0) session.live(progressLines(view.progress, Date.now(), layout));
  }, frame);
  timer.unref();
  const print = (event: RunEvent, progress: Progress): void => {
    // These messages stay above the live lines.
    if (["step-warning", "quorum-lost", "quorum-restored", "waiting"].includes(event.type))
      session.live(
        progressLines(progress, Date.now(), layout),
        linesOf(event, eventLine(event, () => undefined) ?? "", session),
      );
    if (event.type !== "stage-done") return;
    const title = (progress.stages[event.stage]?.title ?? "").replaceAll("\n", " ");
    const took = elapsed(Date.parse(event.at) - progress.since);
    session.live([], spreadLines(`${layout.style.green("✓")} `, title, layout.style.dim(took), layout.width));
  };
  const view = following(print, () => {
    clearInterval(timer);
    session.live([]);
  });
  return view;
}
