/** Runs a command of quorate with `--json`, and has the parts of schema/output.schema.json that a life reads. */
import type { ChildProcess } from "node:child_process";
import { once } from "node:events";
import { appendFileSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { setTimeout as pause } from "node:timers/promises";
import type { Advised } from "../../harness/advice/steps.ts";
import type { Transcript } from "../../cases/transcript.ts";

/** A problem of a plan, a failure, a deviation at the end of a run, or a finding of doctor. */
export interface Report extends Advised {
  readonly code?: string;
  readonly id?: string;
  readonly severity?: "refuse" | "degraded" | "warn";
  readonly member?: string | null;
  readonly members?: readonly string[];
  readonly message?: string;
  readonly what?: string;
  readonly expected?: string;
  readonly found?: string;
}

interface Plan {
  readonly problems?: readonly Report[];
  readonly stages?: readonly { readonly steps: readonly unknown[] }[];
}

export interface Document extends Plan, Report {
  readonly type?: string;
  readonly run?: string;
  readonly title?: string;
  readonly plan?: Plan;
  readonly failure?: Report;
  readonly deviations?: readonly Report[];
  readonly revision?: string;
  readonly bumpedTo?: string;
  readonly backup?: { readonly revision: string };
  readonly summary?: string;
  readonly diagnosis?: Report & {
    readonly state: string;
    readonly summary: string;
    readonly findings: readonly Report[];
    readonly obstacles: readonly Report[];
  };
}

export interface Answer {
  readonly words: readonly string[];
  /** A command that was killed has none. */
  readonly code: number | undefined;
  readonly documents: readonly Document[];
}

export function reportsIn(document: Document): Report[] {
  const { type, plan, problems = [], failure, deviations = [], diagnosis } = document;
  if (type === "step-failed") return [];
  if (type === "rest-of-repair") return [{ ...document, id: type }];
  const ofDoctor = diagnosis === undefined ? [] : [...diagnosis.findings, ...diagnosis.obstacles];
  if (diagnosis?.next !== undefined) ofDoctor.push({ ...diagnosis, id: diagnosis.state, what: diagnosis.summary });
  return [
    ...(plan?.problems ?? []),
    ...problems,
    ...(failure === undefined ? [] : [failure]),
    ...deviations,
    ...ofDoctor,
  ];
}

/** A warning asks for nothing, and refuses nobody, while something worse is reported. */
export function weightyReports({ documents }: Answer): Report[] {
  const all = documents.flatMap(reportsIn);
  const weighty = all.filter(({ severity, code }) => severity !== "warn" || code === "E_CA_WAITS");
  return weighty.length > 0 ? weighty : all;
}

export const mentions = (text: string, name: string): boolean =>
  new RegExp(`(?<![\\w.-])${RegExp.escape(name)}(?![\\w-])`).test(text);

export const hasRun = ({ documents }: Answer): boolean => documents.some(({ type }) => type === "run-started");

export function textOf({ code, id, member, members, message, what, expected, found }: Report): string {
  const head = [code ?? id, member, ...(members ?? [])].filter(Boolean).join(" ");
  return `${head}: ${[message ?? what, expected && `expected ${expected}`, found && `found ${found}`].filter(Boolean).join("; ")}`;
}

export const reasonOf = ({ documents }: Answer): string =>
  documents.flatMap(reportsIn).slice(-2).map(textOf).join("; ");

function linesOf(document: Document): string[] {
  const { type = "", title, message, member, summary, diagnosis, revision, bumpedTo } = document;
  const isTold = !["", "step-done", "stage-done", "step-progress"].includes(type);
  const event = [type, member, title ?? message ?? summary, revision, bumpedTo].filter(Boolean).join(" ");
  const reports = reportsIn(document).flatMap((report) => [
    `${report.severity ?? "!"} ${textOf(report)}`,
    ...(report.steps?.map((step) => `    do${step.if === undefined ? "" : ` if ${step.if}`}: ${step.text}`) ??
      (report.next === undefined ? [] : [`    next: ${report.next}`])),
  ]);
  return [...(isTold ? [event] : []), ...(diagnosis === undefined ? [] : [diagnosis.summary]), ...reports];
}

function documentsIn(json: string): Document[] {
  try {
    return json.startsWith("{") ? [JSON.parse(json) as Document] : [];
  } catch {
    // It is the first line of a value that has several.
    return [];
  }
}

/**
 * The transcript gets what a person would read, and `output.txt` beside it every byte.
 * @param onEvent is called while the command runs
 */
export async function answerOf(
  child: ChildProcess,
  words: readonly string[],
  transcript: Pick<Transcript, "note" | "directory" | "seconds">,
  onEvent: (event: Document) => void,
): Promise<Answer> {
  const [lines, errors, documents]: [string[], string[], Document[]] = [[], [], []];
  function take(document: Document): void {
    documents.push(document);
    for (const line of linesOf(document)) transcript.note(`  ${line}`);
    onEvent(document);
  }
  child.stdin!.end();
  child.stderr!.on("data", (chunk: Buffer) => errors.push(chunk.toString()));
  const reader = createInterface({ input: child.stdout! }).on("line", (line) => {
    lines.push(line);
    documentsIn(line).forEach(take);
  });
  const closed = once(reader, "close");
  const [code] = (await once(child, "exit")) as [number | null];
  // After a kill, its ssh may hold the pipe open.
  await (code === null ? Promise.race([closed, pause(500)]) : closed);
  if (documents.length === 0) documentsIn(lines.join("\n")).forEach(take);
  transcript.note(`  exit ${code ?? "by a kill"} ${errors.join("")}`.trimEnd());
  const output = [`[${transcript.seconds} s] quorate ${words.join(" ")}`, ...lines, ""].join("\n");
  appendFileSync(join(transcript.directory, "output.txt"), output);
  return { words, code: code ?? undefined, documents };
}
