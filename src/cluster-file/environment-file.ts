/** Evaluates an environment.sh without running it: assignments, arrays, quotes and references to variables. */
import type { WordPart } from "unbash";
import { QuorateError } from "../base/errors/errors.js";
import { byHand, withoutCluster } from "../base/errors/advice.js";
import { readScript, type Assignment, type ShellWord } from "./shell-assignments.js";

export interface Assigned {
  /** For an array, its elements with spaces between. */
  readonly value: string;
  /** 1-based. */
  readonly line: number;
}

/** Characters of one value, and references that lead to it. Real files stay far below both. */
const longestValue = 65_536;
const deepest = 100;

/** The elements of a variable, or the one text that it has. */
type Lookup = (name: string) => readonly string[];

/**
 * Evaluates only the variables in `names`, so the file may contain any other shell code.
 * @param outer variables that the file may refer to, such as HOME.
 * @throws QuorateError E_ENVIRONMENT when only a shell could evaluate one of these variables.
 */
export function parseEnvironmentFile(
  text: string,
  file: string,
  names: readonly string[],
  outer: Readonly<Record<string, string | undefined>> = {},
): Record<string, Assigned> {
  const { assignments: all, imports } = readScript(text);
  const known = new Map<Assignment, readonly string[]>();
  const evaluate = (assignment: Assignment, asking: readonly Assignment[]): readonly string[] => {
    if (asking.length > deepest) throw tooLong(file, assignment);
    const chain = [...asking, assignment];
    const lookUp: Lookup = (name) => {
      const candidates = (all.get(name) ?? []).filter((each) => !chain.includes(each));
      const earlier = candidates.filter(({ offset }) => offset < assignment.offset).at(-1);
      const imported = imports.findLast(({ offset }) => offset < assignment.offset);
      if (imported !== undefined && (earlier ?? outer[name]) === undefined)
        throw mayBeImported(file, assignment, name, imported);
      // A variable may also be set further down, as it is when the file is sourced for the second time.
      const source = earlier ?? (name === assignment.name ? undefined : candidates.at(-1));
      if (source !== undefined) return evaluate(source, chain);
      return outer[name] === undefined ? [] : [outer[name]];
    };
    const value = known.get(assignment) ?? valueOf(assignment, lookUp, file);
    if (value.join(" ").length > longestValue) throw tooLong(file, assignment);
    known.set(assignment, value);
    return value;
  };
  return Object.fromEntries(
    names.flatMap((name) => {
      const last = all.get(name)?.at(-1);
      return last === undefined ? [] : [[name, { value: evaluate(last, []).join(" "), line: last.line }]];
    }),
  );
}

function valueOf(assignment: Assignment, lookUp: Lookup, file: string): readonly string[] {
  const { name, words, isArray, appends, under } = assignment;
  if (under !== undefined) throw isConditional(file, assignment, under);
  if (words === undefined) throw needsShell(file, assignment);
  let length = 0;
  const expand = (variable: string, index = "0"): string => {
    if (!/^\w+$/.test(variable) || !/^(?:\d+|[@*])$/.test(index)) throw needsShell(file, assignment);
    const elements = lookUp(variable);
    const value = index === "@" || index === "*" ? elements.join(" ") : (elements[Number(index)] ?? "");
    length += value.length;
    if (length > longestValue) throw tooLong(file, assignment);
    return value;
  };
  const textOf = (part: WordPart): string => {
    if (part.type === "Literal" || part.type === "SingleQuoted" || part.type === "AnsiCQuoted") return part.value;
    if (part.type === "DoubleQuoted") return part.parts.map(textOf).join("");
    // The brackets of an IPv6 address look like a pattern.
    if (part.type === "Glob") return part.kind === "bracket" ? `[${part.parts.map(textOf).join("")}]` : part.value;
    if (part.type === "SimpleExpansion") return expand(part.text.slice(1));
    if (part.type === "ParameterExpansion" && part.prefix === undefined && part.operation === undefined)
      return expand(part.parameter, part.index?.text);
    throw needsShell(file, assignment);
  };
  const values = words.map((word) => word.parts?.map(textOf).join("") ?? word.value);
  if (!appends) return values;
  const before = lookUp(name);
  return isArray ? [...before, ...values] : [`${before[0] ?? ""}${values.join("")}`, ...before.slice(1)];
}

function needsShell(file: string, { name, line, text }: Assignment): QuorateError {
  const place = { where: file, line, column: 1, found: text };
  if (/^\w+\s+=|^\w+=\s+[^\s#]/.test(text))
    return new QuorateError("E_ENVIRONMENT", `${name} has a space beside its =, so a shell would not set it`, {
      ...place,
      next: `write ${name}=VALUE`,
    });
  return new QuorateError("E_ENVIRONMENT", `only a shell can evaluate ${name}, and quorate does not run one`, {
    ...place,
    expected: "text, quotes, arrays, $NAME and ${NAME}",
    remedies: [
      byHand`write ${name} as a literal value in the file. If ${name} is not an array, you can instead source the file in a shell, and run ${withoutCluster("init")} in that shell`,
    ],
  });
}

function isConditional(file: string, { name, line, text }: Assignment, under: ShellWord): QuorateError {
  const message = `whether ${name} is set here depends on the \`${under.text}\` in line ${under.line}, and quorate runs no shell`;
  const remedy = byHand`set ${name} at the end of the file, outside of any condition. If ${name} is not an array, you can instead export it and run ${withoutCluster("init")} without the file`;
  return new QuorateError("E_ENVIRONMENT", message, { where: file, line, column: 1, found: text, remedies: [remedy] });
}

function mayBeImported(file: string, { name, line, text }: Assignment, needed: string, by: ShellWord): QuorateError {
  const message = `${name} needs ${needed}, which the \`${by.text}\` in line ${by.line} may set, and quorate runs no shell`;
  const next = `set ${needed} in this file before line ${line}, or export it`;
  return new QuorateError("E_ENVIRONMENT", message, { where: file, line, column: 1, found: text, next });
}

const tooLong = (file: string, { name, line }: Assignment): QuorateError =>
  new QuorateError("E_ENVIRONMENT", `${name} unfolds to more than ${longestValue} characters or ${deepest} levels`, {
    where: file,
    line,
    column: 1,
    next: `write the value of ${name} itself`,
  });
