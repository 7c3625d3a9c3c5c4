/** Reports of drills, for people. */
import type { DrillPromise, DrillReport, LeftOutDrill } from "../adapters/records/drill-report.ts";
import { allDrills, drillName } from "../cluster-file/drill.ts";
import { electionMsOf } from "../jobs/drill/report.ts";
import { elapsed } from "./duration.ts";
import type { TextLayout } from "./error-text.ts";
import { titledTable } from "./table.ts";
import { fitted, hanging } from "./wrap.ts";

const stall = (milliseconds: number | undefined): string => (milliseconds === undefined ? "-" : elapsed(milliseconds));

export const drillTitle = (drill: DrillReport): string => `${drillName(drill)} on ${drill.member}`;

/** Labels and their texts. */
export function drillFigures(drill: DrillReport): (readonly [string, string])[] {
  const electionMs = electionMsOf(drill);
  const timeout = electionMs === undefined ? "" : `; election timeout: ${elapsed(electionMs)}`;
  const { fullStrengthMs, spare } = drill;
  const ofSpare = spare === undefined ? [] : [["new member", `${spare.name} at ${spare.endpoint}`] as const];
  if (drill.controlStallMs === undefined && drill.writes === 0)
    return [["run", drill.run], ["clients", "nothing of them was recorded"], ...ofSpare];
  return [
    ["run", drill.run],
    ["longest stall", `${stall(drill.longestStallMs)} (before the fault: ${stall(drill.controlStallMs)}${timeout})`],
    ...(fullStrengthMs === undefined
      ? []
      : [["full strength", `${elapsed(fullStrengthMs)} after the fault began`] as const]),
    ["writes", `${drill.writes} acknowledged, ${drill.lost} lost`],
    ["reads", `${drill.reads}, and ${drill.watchEvents} watch events`],
    ["requests", `${drill.retried} retried, ${drill.failed} failed`],
    ...ofSpare,
  ];
}

export const resultText = ({ isKept }: DrillPromise): "passed" | "violated" | "skipped" =>
  isKept === undefined ? "skipped" : isKept ? "passed" : "violated";

/** JSON has "held" for a drill that passed. */
export const verdictText = ({ verdict }: DrillReport): "passed" | "violated" | "inconclusive" =>
  verdict === "held" ? "passed" : verdict;

/** The figures say enough about these, and the findings about any that was not kept. */
const usualPromises: readonly string[] = ["durable", "linearizable", "watches", "available", "recovered"];

/** One report as lines of plain text. */
export function drillLines(drill: DrillReport, width = 80): string[] {
  const { promises = [], notes = [], advice = [] } = drill;
  const kept = promises.filter(({ id, isKept }) => isKept === true && !usualPromises.includes(id));
  const rows = [
    ...drillFigures(drill),
    ...kept.map(({ promised, seen }) => ["passed", `${promised}: ${seen}`] as const),
    ...notes.map((note) => ["note", note] as const),
    ...advice.map((text) => ["advice", text] as const),
  ];
  return [
    ...fitted([`Drill ${verdictText(drill)}: ${drillTitle(drill)}, etcd ${drill.version}`], width),
    ...rows.flatMap(([label, text]) => hanging(`  ${label.padEnd(14)} `, text, width)),
    ...drill.findings.flatMap(({ kind, count, examples }) => [
      `! ${kind} (${count})`,
      ...examples.flatMap((example) => hanging("    ", example, width)),
    ]),
  ];
}

export const leftOutLines = (leftOut: LeftOutDrill, width: number): string[] => [
  `Skipped: ${drillName(leftOut)}`,
  ...hanging("  ", leftOut.why, width),
  ...hanging("  next: ", leftOut.next, width),
];

/** @param isWhole no drill was left undone for another reason than its place */
export function drillsSummary(
  drills: readonly DrillReport[],
  leftOut: readonly LeftOutDrill[],
  isWhole: boolean,
): string {
  const held = drills.filter(({ verdict }) => verdict === "held").length;
  const others = drills
    .filter(({ verdict }) => verdict !== "held")
    .map((one) => `${drillName(one)} was ${one.verdict}`);
  const ofHeld = held > 0 || others.length === 0 ? [`${held} ${held === 1 ? "drill" : "drills"} passed`] : [];
  const parts = [...new Set(others), ...ofHeld];
  if (leftOut.length > 0) parts.push(`${leftOut.length} skipped`);
  const notRun = isWhole ? 0 : allDrills.length - drills.length - leftOut.length;
  if (notRun > 0) parts.push(`${notRun} not run`);
  return `${parts.join("; ")}.`;
}

export function drillsTable(drills: readonly DrillReport[], layout: TextLayout): string[] {
  if (drills.length === 0) return ["No drills yet."];
  const rows = drills.map((drill) => ({
    // The time identifies a run, and leaves room for the other columns.
    RUN: drill.run.slice(0, 19),
    FAULT: drillName(drill),
    MEMBER: drill.member,
    VERDICT: verdictText(drill),
    STALL: stall(drill.longestStallMs),
  }));
  return titledTable(rows, layout);
}
