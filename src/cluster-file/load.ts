/** cluster.yaml → Spec. Checks text, shape, values and rules, and reports all problems of the file at once. */
import { relative, resolve } from "node:path";
import { count } from "../base/errors/count.ts";
import { QuorateError, QuorateErrors } from "../base/errors/errors.ts";
import { pathText, type Problem, type YamlPath } from "./problem.ts";
import { resolveSpec, type LeftOut } from "./resolve/resolve.ts";
import { judge } from "./rules.ts";
import { checkShape } from "./shape/check.ts";
import type { Spec } from "./spec.ts";
import { fileContextOf, type FileContext, type ReadOptions } from "./file-context.ts";
import { needsHosts } from "./needs-hosts.ts";
import { timeZoneWarnings } from "./rules/time-zones.ts";
import { valuelessWarnings } from "./rules/valueless.ts";
import { readNamed } from "./text/named-file.ts";
import {
  decodeText,
  mostProblems,
  readDocument,
  type ClusterDocument,
  plainValue,
  type Plain,
} from "./text/document.ts";
import { positionOf } from "./text/positions.ts";
import { pingPath } from "./text/secret-ping.ts";
import type { ClusterFile } from "./shape/schema.ts";
import { recipientWarnings } from "./rules/recipients.ts";

export { readNamed };

export interface Reading {
  readonly spec: Spec;
  /** Problems that do not prevent the use of the file, each with its line. */
  readonly warnings: readonly QuorateError[];
}

/** @throws QuorateErrors with every problem of the text. */
export function parseSpec(text: string, options: ReadOptions): Spec {
  return readSpec(text, options).spec;
}

/** Like parseSpec, but returns the warnings too. */
export function readSpec(text: string, options: ReadOptions): Reading {
  const parsed = parseFile(text, options);
  if (namesOnlyEndpoints(parsed.value)) throw needsHosts(options.file);
  return specIn(parsed);
}

/** Like parseSpec, but ignores supplied certificates, which may have yet to be requested. */
export function parseSpecWithoutCertificates(text: string, options: ReadOptions): Spec {
  const parsed = parseFile(text, options);
  if (namesOnlyEndpoints(parsed.value)) throw needsHosts(options.file);
  for (const field of ["ca", "peer-ca", "certificates", "client"]) remove(parsed.value, ["tls", field]);
  return specIn(parsed).spec;
}

/** A file as plain values, before its kind and shape are checked. */
export interface ParsedFile {
  readonly value: Plain;
  readonly context: FileContext;
  /** Problems of values that could not be read, such as a variable that is not set. */
  readonly unread: readonly Problem[];
  readonly valueless: readonly YamlPath[];
  locate(problems: readonly Problem[]): QuorateError[];
}

/** @throws QuorateErrors when the text is not YAML, too large, or empty */
export function parseFile(text: string, options: ReadOptions): ParsedFile {
  const document = readDocument(text, options.file);
  if (Array.isArray(document)) throw new QuorateErrors(document);
  const outside = fileContextOf(options);
  const { value, problems, valueless, substituted } = plainValue(document.document, outside.env);
  // Only the machine that runs the schedule needs this secret, and a restore must not wait for it.
  const ofPing = problems.filter(
    ({ code, path }) => code === "E_SPEC_VARIABLE" && pathText(path) === pathText(pingPath),
  );
  const unread = problems.filter((problem) => !ofPing.includes(problem));
  const context = { ...outside, substituted: substituted.map(pathText), whyNoPing: ofPing[0]?.message };
  const locate = (problems: readonly Problem[]): QuorateError[] => locatedErrors(problems, document, options.file);
  if (unread.some((problem) => problem.code === "E_SPEC_TOO_LARGE")) throw new QuorateErrors(locate(unread));
  if (value === undefined) throw new QuorateErrors(locate([...unread, nothingHere]));
  return { value, context, unread, valueless, locate };
}

/** Whether this is a connection file. */
export const namesOnlyEndpoints = (value: Plain): boolean =>
  typeof value === "object" && ["endpoints", "kube", "container"].some((key) => key in value) && !("members" in value);

/** @throws QuorateErrors with every problem */
export function specIn({ value, context, unread, valueless, locate }: ParsedFile): Reading {
  const checked = checkShape(value);
  const rest = "file" in checked ? { file: checked.file, left: undefined } : withoutFaulty(value, checked.problems);
  const judged = rest === undefined ? [] : judge(resolveSpec(rest.file, context, rest.left));
  const reported = new Set(unread.map((problem) => pathText(problem.path)));
  const further = [
    ...("problems" in checked ? checked.problems : []),
    ...judged.filter((problem) => problem.severity !== "warning"),
  ];
  const errors = [...unread, ...further.filter((problem) => !reported.has(pathText(problem.path)))];
  if (errors.length > 0 || !("file" in checked)) throw new QuorateErrors(locate(errors));
  const spec = deepFreeze(resolveSpec(checked.file, context).spec);
  const warnings = locate([
    ...judged,
    ...timeZoneWarnings(spec),
    ...recipientWarnings(spec),
    ...valuelessWarnings(valueless),
  ]);
  return { spec, warnings };
}

/** @throws QuorateError E_NO_FILE, or the errors of parseSpec. */
export async function loadSpec(path: string, options: Omit<ReadOptions, "file"> = {}): Promise<Spec> {
  return (await readSpecFile(path, options)).spec;
}

/** Like loadSpec, but returns the warnings too. */
export async function readSpecFile(path: string, options: Omit<ReadOptions, "file"> = {}): Promise<Reading> {
  const named = readFileText(path, options);
  return readSpec(named.text, named.options);
}

/** The text of a file, and the options with which it is read. @throws QuorateError E_NO_FILE, E_SPEC_* */
export function readFileText(path: string, options: Omit<ReadOptions, "file">): { text: string; options: ReadOptions } {
  const cwd = options.cwd ?? process.cwd();
  const absolute = resolve(cwd, path);
  const file = relative(cwd, absolute).startsWith("..") ? absolute : path;
  return { text: decodeText(readNamed(cwd, path), path), options: { ...options, file } };
}

const nothingHere: Problem = {
  code: "E_SPEC_EMPTY",
  path: [],
  message: "the file is empty: it names no members",
  found: "nothing",
  expected: "`name` and `members`",
};

/** The problems in the order of the file. Beyond `mostProblems`, a last one gives their number. */
export function locatedErrors(problems: readonly Problem[], document: ClusterDocument, file: string): QuorateError[] {
  const errors = sorted(problems.slice(0, mostProblems).map((problem) => located(problem, document, file)));
  const next = problems[mostProblems];
  if (next === undefined) return errors;
  const message = `${count(problems.length - mostProblems, "more problem is", "more problems are")} not shown`;
  return [...errors, new QuorateError(next.code, message, { where: file, next: "correct those above first" })];
}

/** The problem as an error with its file, line and column. */
function located(problem: Problem, { document, lines }: ClusterDocument, file: string): QuorateError {
  const { code, path, message, aside, value, expected, found, next, remedies, atKey } = problem;
  return new QuorateError(
    code,
    { text: message, aside },
    {
      where: file,
      ...positionOf(document, lines, path, atKey),
      path: path.length === 0 ? undefined : pathText(path),
      ...{ value, expected, found, next, remedies },
    },
  );
}

/** In the order of the file. */
const sorted = (errors: readonly QuorateError[]): QuorateError[] =>
  [...errors].sort(
    (a, b) => (a.details.line ?? 0) - (b.details.line ?? 0) || (a.details.column ?? 0) - (b.details.column ?? 0),
  );

function deepFreeze<T>(value: T): T {
  if (typeof value === "object" && value !== null && !Object.isFrozen(value)) {
    for (const inner of Object.values(value)) deepFreeze(inner);
    Object.freeze(value);
  }
  return value;
}

/**
 * A file without its parts of the wrong shape, so that the rules can check the rest in the same run. A member with such
 * a part is removed as a whole, since the rest of it would cause misleading problems.
 */
interface Rest {
  readonly file: ClusterFile;
  readonly left: LeftOut;
}

/** undefined when too little of the file is left. */
function withoutFaulty(value: Plain, problems: readonly Problem[]): Rest | undefined {
  const rest = structuredClone(value);
  const faulty = problems.map(({ path }) => (path[0] === "members" ? path.slice(0, 2) : path));
  if (faulty.some((path) => path.length === 0 || (path.length === 1 && path[0] === "members"))) return undefined;
  for (const path of faulty) if (typeof path[1] !== "number") remove(rest, path);
  const skipped = [
    ...new Set(faulty.flatMap((path) => (path[0] === "members" && typeof path[1] === "number" ? [path[1]] : []))),
  ];
  const partial = faulty.some((path) => path[0] === "members");
  if (typeof rest === "string" || Array.isArray(rest)) return undefined;
  const { members } = rest;
  if (Array.isArray(members)) rest["members"] = members.filter((_, index) => !skipped.includes(index));
  const checked = checkShape(rest);
  return "file" in checked ? { file: checked.file, left: { skipped, partial } } : undefined;
}

function remove(value: Plain, path: YamlPath): void {
  let at: Plain | undefined = value;
  for (const part of path.slice(0, -1)) at = (at as Record<string | number, Plain> | undefined)?.[part];
  const key = path.at(-1);
  if (typeof at === "object" && key !== undefined) delete (at as Record<string | number, Plain>)[key];
}
