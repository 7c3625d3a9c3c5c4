/** Reports of drills, for people. */
import type { DrillReport } from "../adapters/records/drill-report.js";
import { elapsed } from "./duration.js";
import type { TextLayout } from "./error-text.js";
import { titledTable } from "./table.js";
import { fitted, hanging } from "./wrap.js";

const stall = (milliseconds: number | undefined): string => (milliseconds === undefined ? "-" : elapsed(milliseconds));

/** One report as lines of plain text. */
export function drillLines(drill: DrillReport, width = 80): string[] {
  const rows = [
    ["run", drill.run],
    ["longest stall", `${stall(drill.longestStallMs)} (before the fault: ${stall(drill.controlStallMs)})`],
    ["writes", `${drill.writes} acknowledged, ${drill.lost} lost`],
    ["reads", `${drill.reads}, and ${drill.watchEvents} watch events`],
    ["requests", `${drill.retried} retried, ${drill.failed} failed`],
  ] as const;
  return [
    ...fitted([`Drill ${drill.verdict}: ${drill.fault} on ${drill.member}, etcd ${drill.version}`], width),
    ...rows.flatMap(([label, text]) => hanging(`  ${label.padEnd(14)} `, text, width)),
    ...drill.findings.flatMap(({ kind, count, examples }) => [
      `! ${kind} (${count})`,
      ...examples.flatMap((example) => hanging("    ", example, width)),
    ]),
  ];
}

export function drillsTable(drills: readonly DrillReport[], layout: TextLayout): string[] {
  if (drills.length === 0) return ["No drills yet."];
  const rows = drills.map(({ run, fault, member, verdict, longestStallMs }) => ({
    // The time identifies a run, and leaves room for the other columns.
    ...{ RUN: run.slice(0, 19), FAULT: fault, MEMBER: member, VERDICT: verdict, STALL: stall(longestStallMs) },
  }));
  return titledTable(rows, layout);
}
