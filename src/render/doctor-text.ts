/** The answer of doctor for people: the cause before its symptoms, on one screen. */
import { openingOf } from "../base/errors/instructions.ts";
import type { Diagnosis } from "../engine/diagnosis/diagnosis.ts";
import type { Finding } from "../engine/diagnosis/finding.ts";
import type { ClusterEvidence } from "../engine/diagnosis/evidence/cluster-evidence.ts";
import type { SampleLength } from "../engine/diagnosis/sample-length.ts";
import { platformNamed } from "../platforms/every-platform.ts";
import type { TextLayout } from "./error-text.ts";
import { notSeenClauses } from "./not-seen-text.ts";
import { widthOf } from "./width.ts";
import { cut, hanging } from "./wrap.ts";

/** How much of each part is printed. */
interface Room {
  readonly findings: number;
  readonly evidence: number;
  /** Rows of each list, such as that of past faults. */
  readonly others: number;
  /** Lines of one piece of outside text. */
  readonly lines: number;
}

const screenLines = 23;
const whole: Room = { findings: Infinity, evidence: Infinity, others: Infinity, lines: Infinity };
/** The first with which the answer fits is taken. */
const rooms: readonly Room[] = [
  { findings: 3, evidence: 4, others: 3, lines: 3 },
  { findings: 2, evidence: 3, others: 2, lines: 2 },
  { findings: 2, evidence: 2, others: 2, lines: 2 },
  { findings: 2, evidence: 1, others: 1, lines: 2 },
  { findings: 1, evidence: 2, others: 1, lines: 2 },
];

const labelWidth = 10;
const labels = { certain: "cause", likely: "likely", possible: "possibly" } as const;

export function doctorLines(diagnosis: Diagnosis, evidence: ClusterEvidence, layout: TextLayout): string[] {
  const all = linesIn(whole, diagnosis, evidence, layout);
  if (layout.brief !== true || heightOf(all, layout) <= screenLines) return all;
  let lines = all;
  for (const room of rooms) {
    lines = linesIn(room, diagnosis, evidence, layout);
    if (heightOf(lines, layout) < screenLines) break;
  }
  if (lines.join("\n") === all.join("\n")) return all;
  return [...lines, layout.style.dim("  --verbose shows all of it.")];
}

/** An answer with a fault needs its room, so it has this line only if the sample was short. */
export function sampleLines(sample: SampleLength | undefined, { state }: Diagnosis, layout: TextLayout): string[] {
  if (sample === undefined || (state !== "healthy" && !sample.endedEarly)) return [];
  const time = `for ${(sample.ms / 1000).toFixed(1)} s`;
  const text = sample.endedEarly ? `${time}, and no rate was suspicious; --sample 10 looks longer` : time;
  return labelled("sampled", text, layout);
}

/** These lines stand in for the answer until the repair is planned. They have no steps, since the plan may change those. */
export function planningLines(diagnosis: Diagnosis, evidence: ClusterEvidence, layout: TextLayout): string[] {
  const causes = diagnosis.findings
    .slice(0, 3)
    .flatMap(({ certainty, what }) => labelled(labels[certainty], what, layout));
  const lines = [
    ...hanging("", layout.style.bold(headline(diagnosis, evidence)), layout.width),
    "",
    ...cautionLines(diagnosis, layout),
    ...causes,
    ...labelled("fix", "quorate plans the repair, and changes no data", layout),
  ];
  // A line that the terminal wraps could not be replaced.
  return lines.map((line) => cut(line, layout.width));
}

/** A long command stays in one line, which the terminal wraps. */
const heightOf = (lines: readonly string[], { width }: TextLayout): number =>
  lines.reduce((sum, line) => sum + Math.max(1, Math.ceil(widthOf(line) / width)), 0);

function linesIn(room: Room, diagnosis: Diagnosis, evidence: ClusterEvidence, layout: TextLayout): string[] {
  const { findings, obstacles, unexplained, past, notes, next } = diagnosis;
  const list = (label: string, texts: readonly string[], most = room.others): string[] =>
    listed(label, texts, { most, lines: room.lines }, layout);
  const leads = diagnosis.state === "findings";
  const blocks = findings.slice(0, room.findings).map((finding, index) => {
    const earlier = findings.slice(0, index);
    const isSaid = index === 0 ? leads : earlier.at(-1)?.symptom === finding.symptom;
    const label = isSaid && index > 0 && finding.certainty === "possible" ? "or" : undefined;
    return [
      ...(isSaid ? [] : labelled(index === 0 ? "found" : "also", finding.symptom, layout)),
      ...findingLines(withoutRepeats(finding, earlier), room, layout, label),
    ];
  });
  // A finding may be the cause also where signs are left open, so it never stands below "cause not known".
  const hasBlocks = blocks.length > 0;
  const unknown = [
    ...(diagnosis.state === "not-known" && !hasBlocks ? labelled("cause", "not known", layout) : []),
    ...list(hasBlocks ? "not known" : "evidence", unexplained, Math.max(room.evidence, room.others)),
    ...labelled("do", next, layout),
  ];
  // Without a fault, a note that takes several steps may be what the operator came for.
  const spelledOut = findings.length === 0 ? notes.filter(({ steps }) => steps.length > 1) : [];
  const rest = [
    ...list(
      "also",
      findings.slice(room.findings).map(({ what }) => what),
    ),
    ...list("past", past.map(pastText)),
    ...list(
      "note",
      notes.filter((note) => !spelledOut.includes(note)).map(({ what }) => what),
    ),
    ...spelledOut.flatMap((note) => findingLines(note, room, layout, "note")),
    ...list("platform", recognized(diagnosis, evidence)),
    ...list("not seen", notSeenClauses(diagnosis, evidence), room.others + 1),
  ];
  const hindered = obstacles.map((obstacle) => findingLines(obstacle, room, layout, "no access"));
  const parts = [...blocks, ...hindered, unknown];
  const filled = parts.filter(({ length }) => length > 0);
  const paragraphs = filled.length === 1 ? [[...filled.flat(), ...rest]] : [...filled, rest];
  const head = hanging("", layout.style.bold(headline(diagnosis, evidence)), layout.width);
  const body = [cautionLines(diagnosis, layout), ...paragraphs];
  return [...head, ...body.flatMap((lines) => (lines.length === 0 ? [] : ["", ...lines]))];
}

/** They are never shortened, and come first: a tired operator may act before reading on. */
const cautionLines = ({ cautions = [] }: Diagnosis, layout: TextLayout): string[] =>
  cautions.flatMap(({ doNot, why }) => labelled("do not", `${doNot}: ${why}`, layout));

/** A cluster file has named its platform. */
function recognized({ platform }: Diagnosis, { access }: ClusterEvidence): string[] {
  const name = access.kind === "cluster-file" ? undefined : platformNamed(platform)?.name;
  return name === undefined ? [] : [name];
}

function headline({ state, summary }: Diagnosis, { cluster, members }: ClusterEvidence): string {
  const clause = oneLine(summary);
  if (state === "healthy") return `${oneLine(cluster ?? "The cluster")} is healthy: ${clause}.`;
  if (state === "not-examined") return `Not examined: ${clause}.`;
  // The names of members and programs keep their case.
  const isName = [
    "etcd",
    "quorate",
    "systemd",
    ...members.map(({ name }) => name).filter((name) => !name.includes(" ")),
  ].some((name) => clause.startsWith(name) && !/^\w/.test(clause.slice(name.length)));
  return `${isName ? clause : clause.replace(/^[a-z]/, (letter) => letter.toUpperCase())}.`;
}

/** Steps of up to so many characters are read faster than a reference to them. */
const longStep = 120;

/** Causes that look alike share their evidence, their test and their steps. */
const withoutRepeats = (finding: Finding, earlier: readonly Finding[]): Finding => ({
  ...finding,
  evidence: finding.evidence.filter((sign) => !earlier.some(({ evidence }) => evidence.includes(sign))),
  ...(finding.next.length > longStep && earlier.at(-1)?.next === finding.next && { next: "as above", steps: [] }),
  test: earlier.some(({ test }) => test === finding.test) ? undefined : finding.test,
  restoreIsUseless: earlier.some(({ restoreIsUseless }) => restoreIsUseless) ? undefined : finding.restoreIsUseless,
});

function findingLines(finding: Finding, room: Room, layout: TextLayout, label?: string): string[] {
  const { what, certainty, evidence, test, loses, prevent, restoreIsUseless } = finding;
  return [
    ...labelled(label ?? labels[certainty], what, layout),
    ...listed("evidence", evidence.slice(0, room.evidence), { most: Infinity, lines: room.lines }, layout),
    ...labelled("test", test, layout),
    ...stepLines(finding, layout),
    ...labelled("loses", loses, layout),
    ...labelled("do not", restoreIsUseless && "restore: the data is not at fault, so that would not help", layout),
    ...labelled("prevent", prevent, layout),
  ];
}

/** A few steps read well as a sentence. More are numbered, and each branch is under its condition. */
function stepLines({ next, steps }: Finding, layout: TextLayout): string[] {
  if (steps.length < 4) return labelled("do", next, layout);
  const branches: { readonly opening: string; readonly texts: string[] }[] = [];
  for (const step of steps) {
    const last = branches.at(-1);
    if (last?.opening === openingOf(step)) last.texts.push(step.text);
    else branches.push({ opening: openingOf(step), texts: [step.text] });
  }
  let number = 0;
  const rows = branches.flatMap(({ opening, texts }) => {
    if (opening === "") return texts.map((text) => ({ mark: `${++number}. `, text }));
    const marked = texts.map((text, index) => ({ mark: texts.length === 1 ? "   " : `   ${index + 1}. `, text }));
    return [{ mark: "", text: `${opening}:` }, ...marked];
  });
  return rows.flatMap(({ mark, text }, index) => {
    const label = layout.style.dim((index === 0 ? "do" : "").padEnd(labelWidth));
    return hanging(`  ${label}${mark}`, oneLine(text), layout.width);
  });
}

function pastText({ what, certainty, until }: Finding): string {
  const end = new Date(until ?? Number.NaN);
  const when = Number.isNaN(end.getTime())
    ? " (resolved)"
    : ` (resolved; last seen ${end.toISOString().slice(0, 16).replace("T", " ")} UTC)`;
  return `${certainty === "certain" ? "" : `${certainty === "likely" ? "likely" : "possibly"}: `}${what}${when}`;
}

/** A line break in outside text could pass for a line of the answer. */
const oneLine = (text: string): string => text.replaceAll(/[\n\t]+/g, " ");

function labelled(label: string, text: string | undefined, { style, width }: TextLayout): string[] {
  return text ? hanging(`  ${style.dim(label.padEnd(labelWidth))}`, oneLine(text), width) : [];
}

function listed(
  label: string,
  texts: readonly string[],
  { most, lines }: { readonly most: number; readonly lines: number },
  layout: TextLayout,
): string[] {
  const rows = texts.slice(0, most).flatMap((text, index) => {
    const wrapped = labelled(index === 0 ? label : "", text, layout);
    if (lines === Infinity) return wrapped;
    const kept = wrapped.slice(0, lines);
    return kept.map((row, at) => cut(at === lines - 1 && wrapped.length > lines ? `${row} …` : row, layout.width));
  });
  const rest = texts.slice(most);
  if (rest.length === 0) return rows;
  // "and 1 more" would take the same line.
  if (rest.length === 1) return [...rows, ...listed("", rest, { most: 1, lines: 1 }, layout)];
  return [...rows, ...labelled("", `and ${rest.length} more`, layout)];
}
