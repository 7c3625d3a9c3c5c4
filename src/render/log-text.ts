/** Journals of runs, one line per run or one run in full. */
import type { AccessEntry } from "../adapters/records/shared/shared-records.ts";
import { count } from "../base/errors/count.ts";
import type { RunEvent } from "../engine/apply/events.ts";
import { elapsed } from "./duration.ts";
import { eventLines } from "./event-line.ts";
import type { TextLayout } from "./error-text.ts";
import { titledTable } from "./table.ts";
import { hanging } from "./wrap.ts";

/** One run as `quorate log` lists it. */
export interface RunSummary {
  readonly run: string;
  readonly at: string;
  readonly operator: string;
  readonly command: string;
  /** "unfinished": the run was killed, lost its machine, or has not ended yet. */
  readonly outcome: string;
  readonly steps: number;
  readonly milliseconds: number | undefined;
}

export function summarizeRun(run: string, events: readonly RunEvent[]): RunSummary {
  const started = events.find((event) => event.type === "run-started" || event.type === "job-started");
  const finished = events.find((event) => event.type === "run-finished");
  const failure = finished?.failure === undefined ? "" : ` (${finished.failure.code})`;
  return {
    run,
    at: events[0]?.at ?? "",
    operator: started === undefined ? "" : `${started.operator}@${started.machine}`,
    command: started?.command ?? "",
    outcome: finished === undefined ? "unfinished" : `${finished.outcome}${failure}`,
    steps: events.filter((event) => event.type === "step-done").length,
    milliseconds: finished?.milliseconds,
  };
}

export function runsTable(runs: readonly RunSummary[], layout: TextLayout): string[] {
  if (runs.length === 0) return ["No runs yet."];
  const rows = runs.map(({ run, operator, command, outcome, steps, milliseconds }) => ({
    RUN: run,
    BY: operator,
    COMMAND: command,
    OUTCOME: outcome,
    STEPS: String(steps),
    TOOK: milliseconds === undefined ? "-" : elapsed(milliseconds),
  }));
  return titledTable(rows, layout, ["COMMAND"]);
}

const accessWords: Readonly<Record<AccessEntry["action"], string>> = {
  issued: "issued",
  revoked: "revoked",
  refused: "tried to revoke",
  exported: "exported",
  "changed-ca": "created the CA",
};

/** Below the runs; nothing where nobody has got access. */
export function accessTable(access: readonly AccessEntry[], layout: TextLayout): string[] {
  const rows = access.map(({ at, operator, machine, action, name, detail }) => ({
    TIME: `${at.slice(0, 19)}Z`,
    BY: `${operator}@${machine}`,
    ACCESS: `${accessWords[action]} ${name}${detail === undefined || detail === "unspecified" ? "" : ` (${detail})`}`,
  }));
  return rows.length === 0 ? [] : ["", ...titledTable(rows, layout, ["ACCESS"])];
}

export function runLines(events: readonly RunEvent[], { style, width }: TextLayout): string[] {
  const format = eventLines();
  return events.flatMap((event) => {
    const text = eventText(event, format);
    if (text === undefined) return [];
    const words = text.trimStart();
    return hanging(`${style.dim(event.at)}  ${" ".repeat(text.length - words.length)}`, words, width);
  });
}

export function eventText(event: RunEvent, format: (event: RunEvent) => string | undefined): string | undefined {
  if (event.type === "run-started") {
    const { command, operator, machine, plan } = event;
    return `${operator}@${machine} ran \`${command}\`: ${count(plan.stages.length, "stage")}, etcd ${plan.version}`;
  }
  if (event.type === "job-started") return `${event.operator}@${event.machine} ran \`${event.command}\``;
  if (event.type === "job-note") return `  ${event.message}`;
  if (event.type === "run-finished")
    return `${event.outcome} after ${elapsed(event.milliseconds)}${event.failure === undefined ? "" : `: ${event.failure.code}: ${event.failure.message}`}`;
  return format(event);
}
