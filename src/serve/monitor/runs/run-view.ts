/** The events of a journal as the page shows them. */
import { stepId, type RunEvent } from "../../../engine/apply/events.ts";
import { kindOf } from "../../../engine/steps/kinds.ts";
import { eventLines } from "../../../render/event-line.ts";
import { eventText, summarizeRun } from "../../../render/log-text.ts";
import { withoutLogins } from "../problems.ts";
import type { RunRow, RunView } from "../state.ts";
import { planView } from "./plan-view.ts";

/** @param running decides the outcome of a journal without an end */
export function runRow(run: string, events: readonly RunEvent[], running: boolean): RunRow {
  const { at, command, ...summary } = summarizeRun(run, events);
  const outcome = events.find((event) => event.type === "run-finished")?.outcome;
  const loses = events.find((event) => event.type === "run-started")?.loses;
  return {
    ...{ ...summary, at: Date.parse(at) || 0, command: withoutLogins(command) },
    outcome: outcome ?? (running ? "running" : "unfinished"),
    ...(typeof loses === "string" && { loses, hasMovedData: ifReadable(() => hasMovedData(events)) ?? false }),
  };
}

function hasMovedData(events: readonly RunEvent[]): boolean {
  const done = new Set(events.flatMap((event) => (event.type === "step-done" ? event.step : [])));
  const stages = events.find((event) => event.type === "run-started")?.plan.stages ?? [];
  return stages.some(({ steps }, stage) =>
    steps.some((step, position) => done.has(stepId(stage, position)) && kindOf(step).risk === "data"),
  );
}

export function runView(run: string, events: readonly RunEvent[], running: boolean): RunView {
  const row = runRow(run, events, running);
  const format = eventLines();
  const failure = events.find((event) => event.type === "run-finished")?.failure;
  const plan = events.find((event) => event.type === "run-started")?.plan;
  const current = new Map<string, { member: string; title: string }>();
  for (const event of row.outcome === "running" ? events : []) {
    if (event.type === "step-started") current.set(event.step, { member: event.member, title: event.title });
    if (event.type === "step-done" || event.type === "step-failed") current.delete(event.step);
  }
  return {
    ...row,
    plan: ifReadable(() => plan && planView(plan)),
    stagesDone: events.filter(({ type }) => type === "stage-done").length,
    current: [...current.values()],
    lines: events.flatMap((event) => {
      const text = ifReadable(() => eventText(event, format));
      return text === undefined ? [] : [{ at: Date.parse(event.at) || 0, text: withoutLogins(text) }];
    }),
    failure: failure && { code: failure.code, message: withoutLogins(failure.message), next: failure.next },
  };
}

/** A journal may be damaged, or come from a version of quorate that has other steps. */
export function ifReadable<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}
