/**
 * Failures in the shape that all of them share:
 *
 *   ✗ etcd2  start etcd                                          E_NO_EFFECT
 *     waited   1m 30s
 *     saw      unit failed, exit 1; last log: …
 *     cluster  2 of 3 voters run, 2 needed, 0 to spare
 *     next     correct the cause and run `quorate plan`
 */
import { catalogue } from "../base/errors/catalogue.ts";
import { messageText, QuorateError, QuorateErrors, type ErrorCode } from "../base/errors/errors.ts";
import { worstLines } from "../engine/diagnosis/evidence/log/etcd-log.ts";
import type { Plan, Problem } from "../engine/plan/plan.ts";
import type { Failure } from "../engine/apply/events.ts";
import { joinedProblems } from "./joined-problems.ts";
import type { Style } from "./style.ts";
import { spreadLines } from "./table.ts";
import { hanging } from "./wrap.ts";
import { quorateText } from "../base/errors/instructions.ts";

export interface TextLayout {
  readonly style: Style;
  /** Columns per line. */
  readonly width: number;
  /** Details are left to --verbose, such as the known risks of a version, and the equal steps of each member. */
  readonly brief?: boolean;
  /** A brief plan gives the paths of local members from this directory. */
  readonly cwd?: string;
  /** The flag that names the cluster file, for the command that prints what `brief` leaves out. */
  readonly fileWords?: readonly string[];
}

interface Message {
  readonly sign: "✗" | "!";
  readonly head: string;
  readonly code: ErrorCode;
  readonly lines: readonly (readonly [label: string, text: string | undefined])[];
}

const labelWidth = 9;

function messageLines({ sign, head, code, lines }: Message, { style, width }: TextLayout): string[] {
  const paint = sign === "✗" ? style.red : style.yellow;
  const body = lines.flatMap(([label, text]) => {
    if (text === undefined || text === "") return [];
    return hanging(`  ${style.dim(label.padEnd(labelWidth))}`, text, width);
  });
  return [...spreadLines(`${paint(sign)} `, style.bold(head), style.dim(code), width), ...body];
}

/** One or several thrown failures. A mistake in a file is shown with its position, anything else with its title. */
export function errorLines(error: QuorateError | QuorateErrors, layout: TextLayout): string[] {
  if (error instanceof QuorateErrors) return error.problems.flatMap((problem) => errorLines(problem, layout));
  return messageLines({ sign: "✗", ...messageOf(error) }, layout);
}

/** The same for warnings. */
export const warningLines = (warnings: readonly QuorateError[], layout: TextLayout): string[] =>
  warnings.flatMap((warning) =>
    layout.brief === true && warning.code === "E_VERSION_RISKY"
      ? riskyVersionLines(warning.details.value ?? "", layout)
      : messageLines({ sign: "!", ...messageOf(warning) }, layout),
  );

const riskyVersionLines = (version: string, { style, width, fileWords }: TextLayout): string[] =>
  hanging(
    `${style.yellow("!")} `,
    `etcd ${version} has known risks (E_VERSION_RISKY); see ${quorateText({ words: fileWords }, "plan", "--verbose")}`,
    width,
  );

/** One block for each problem of a plan. Risks of an upgrade have a next step of their own, and are never shortened. */
export function problemBlocks(
  { problems, version }: Pick<Plan, "problems" | "version">,
  layout: TextLayout,
): string[][] {
  const isShortened = ({ code, next }: Problem): boolean =>
    layout.brief === true && code === "E_VERSION_RISKY" && next === undefined;
  return [
    ...(problems.some(isShortened) ? [riskyVersionLines(version, layout)] : []),
    ...joinedProblems(problems)
      .filter((problem) => !isShortened(problem))
      .map((problem) => problemLines(problem, layout)),
  ];
}

function messageOf(error: QuorateError): Omit<Message, "sign"> {
  const { where, expected, found, path } = error.details;
  const titled = [where, catalogue[error.code].title].filter((part) => part !== undefined).join("  ");
  const placed = [placeOf(error), path].filter((part) => part !== undefined).join("  ");
  const lines: Message["lines"] = [
    ["saw", messageText({ ...error.parts, list: [] })],
    ["expected", expected],
    ["found", found],
    ["next", error.next],
  ];
  return { head: placeOf(error) === undefined ? titled : placed, code: error.code, lines };
}

function placeOf({ details: { where, line, column } }: QuorateError): string | undefined {
  if (where === undefined || line === undefined) return undefined;
  return column === undefined ? `${where}:${line}` : `${where}:${line}:${column}`;
}

/** These tell what a change involves. Nothing is wrong. */
const notices: readonly ErrorCode[] = ["E_WAY_BACK", "E_STOP_EFFECT"];

function noticeLines({ code, message, next }: Problem, { style, width }: TextLayout): string[] {
  const step = next ?? catalogue[code].next;
  return [
    ...hanging(`${style.cyan("note")}  `, message, width),
    ...hanging("      ", `${step} ${style.dim(`(${code})`)}`.trimStart(), width),
  ];
}

/** Problems, warnings and notices of a plan. */
export function problemLines(problem: Problem, layout: TextLayout): string[] {
  const { code, member, message, severity, expected, found, next } = problem;
  if (severity === "warn" && notices.includes(code)) return noticeLines(problem, layout);
  const head = [member, catalogue[code].title].filter((part) => part !== undefined).join("  ");
  const lines: Message["lines"] = [
    ["saw", message],
    ["expected", expected],
    ["found", found],
    ["next", next ?? catalogue[code].next],
  ];
  return messageLines({ sign: severity === "refuse" ? "✗" : "!", head, code, lines }, layout);
}

/** Neighbours with the same next step have it once, after the last of them. */
export function problemListLines(all: readonly Problem[], layout: TextLayout): string[] {
  const problems = joinedProblems(all);
  const steps = problems.map(({ code, next }) => next ?? catalogue[code].next);
  return problems.flatMap((problem, index) =>
    problemLines(steps[index] === steps[index + 1] ? { ...problem, next: "" } : problem, layout),
  );
}

/** A step that failed. @param cluster how the cluster is now, in words; undefined when it was not observed */
export function failureLines(
  {
    member,
    title,
    failure,
    cluster,
  }: { member: string | undefined; title: string; failure: Failure; cluster: string | undefined },
  layout: TextLayout,
): string[] {
  const lines: Message["lines"] = [
    ["saw", failure.message],
    ["log", worstLines(failure.log ?? []).join("\n")],
    ["cluster", cluster],
    ["next", failure.next],
  ];
  const head = member === undefined ? title : `${member}  ${title}`;
  return messageLines({ sign: "✗", head, code: failure.code, lines }, layout);
}

/** The same as plain data, for --json. */
export function errorJson(error: QuorateError | QuorateErrors): { problems: object[] } {
  const problems = error instanceof QuorateErrors ? error.problems : [error];
  return {
    problems: problems.map(({ code, message, instructions, details }) => {
      const { where, line, column, path, expected, found } = details;
      const { title } = catalogue[code];
      return { code, title, message, where, line, column, path, expected, found, ...instructions };
    }),
  };
}
