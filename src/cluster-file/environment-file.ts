/** Evaluates an environment.sh without running it: assignments, arrays, quotes and references to variables. */
import type { Word, WordPart } from "unbash";
import { QuorateError } from "../base/errors/errors.ts";
import { byHand, withoutCluster } from "../base/errors/advice.ts";
import { readScript, syntaxError, type Assignment, type ShellWord } from "./shell-assignments.ts";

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

/** bash gives these a value of its own, by the machine, the directory or the moment. */
const ofShell =
  /^(?:\d+|_|BASH\w*|HOST(?:NAME|TYPE)|(?:OS|MACH)TYPE|(?:OLD)?PWD|E?UID|GROUPS|PPID|S?RANDOM|SECONDS|EPOCH\w+|LINENO|SHLVL|FUNCNAME)$/;

/**
 * Evaluates only the variables in `names`, so the file may contain any other shell code that cannot change them.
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
  const importBetween = (from: Assignment | undefined, to = Infinity): ShellWord | undefined =>
    imports.findLast(({ offset }) => offset > (from?.offset ?? -1) && offset < to);
  const evaluate = (assignment: Assignment, asking: readonly Assignment[]): readonly string[] => {
    if (asking.length > deepest) throw tooLong(file, assignment);
    const chain = [...asking, assignment];
    const isEarlier = ({ offset }: Assignment): boolean => offset < assignment.offset;
    const lookUp: Lookup = (name) => {
      const candidates = (all.get(name) ?? []).filter((each) => !chain.includes(each));
      const earlier = candidates.findLast(isEarlier);
      const imported = importBetween(earlier, assignment.offset);
      if (imported !== undefined) throw mayBeImported(file, assignment, name, imported);
      if (earlier !== undefined) return evaluate(earlier, chain);
      if (ofShell.test(name)) throw needsShell(file, assignment);
      if (outer[name] !== undefined) return [outer[name]];
      // A variable may also be set further down, as it is when the file is sourced for the second time.
      const later = name === assignment.name ? undefined : candidates.at(-1);
      return later === undefined ? [] : evaluate(later, chain);
    };
    if (known.has(assignment)) return known.get(assignment) ?? [];
    const before = (all.get(assignment.name) ?? []).filter(isEarlier);
    if (before.some(({ isReadOnly }) => isReadOnly)) throw needsShell(file, assignment);
    const shell = { lookUp, wasArray: before.some(({ isArray }) => isArray), hasUsualSeparators: !all.has("IFS") };
    const value = valueOf(assignment, shell, file);
    if (value.join(" ").length > longestValue) throw tooLong(file, assignment);
    known.set(assignment, value);
    return value;
  };
  return Object.fromEntries(
    names.flatMap((name) => {
      const last = all.get(name)?.at(-1);
      const assigned = last && { value: evaluate(last, []).join(" "), line: last.line };
      const imported = importBetween(last);
      if (imported !== undefined) throw mayBeOverridden(file, name, imported);
      return assigned === undefined ? [] : [[name, assigned]];
    }),
  );
}

/** The shell as an assignment finds it. */
interface ShellState {
  readonly lookUp: Lookup;
  /** The variable has been an array, of which a plain assignment replaces only the first element. */
  readonly wasArray: boolean;
  /** The script leaves IFS alone. */
  readonly hasUsualSeparators: boolean;
}

/** They stand in an expanded word where one element of an array ends, and keep an empty one that was in quotes. */
const boundary = "\0";
const quotes = "\u0001";

function valueOf(assignment: Assignment, shell: ShellState, file: string): readonly string[] {
  const { name, words, isArray, appends, isQuotedWhole, under } = assignment;
  const { lookUp, wasArray, hasUsualSeparators } = shell;
  if (under !== undefined) throw isConditional(file, assignment, under);
  // A shell expands `~`, and `[1]=a` places an element.
  const isSpecial = ({ text }: Word): boolean => text.startsWith("~") || (isArray && /^\[.*\]\+?=/.test(text));
  if (words === undefined || words.some(isSpecial)) throw needsShell(file, assignment);
  let length = 0;
  const expand = (variable: string, isQuoted: boolean, index = "0"): string => {
    if (!/^\w+$/.test(variable) || !/^(?:\d+|[@*])$/.test(index)) throw needsShell(file, assignment);
    const isSplit = isArray && !isQuoted;
    if (!hasUsualSeparators && (isSplit || index === "*")) throw needsShell(file, assignment);
    const elements = lookUp(variable);
    const chosen = index === "@" || index === "*" ? elements : [elements[Number(index)] ?? ""];
    const isList = isArray && isQuoted && index === "@";
    const value = isList ? chosen.map((one) => quotes + one).join(boundary) : chosen.join(" ");
    length += value.length;
    if (length > longestValue) throw tooLong(file, assignment);
    if (isSplit && /[*?]/.test(value)) throw needsShell(file, assignment);
    return isSplit ? value.replaceAll(/[ \t\n]+/g, boundary) : isList ? value : quotes + value;
  };
  const textOf = (part: WordPart, isQuoted = false): string => {
    if (part.type === "Literal") return part.value;
    if (part.type === "SingleQuoted" || part.type === "AnsiCQuoted") return quotes + part.value;
    if (part.type === "DoubleQuoted") return part.text === '""' ? quotes : joined(part.parts, true);
    // The brackets of an IPv6 address look like a pattern. In an array, other patterns name files.
    if (part.type === "Glob" && part.kind === "bracket") return `[${joined(part.parts, false)}]`;
    if (part.type === "Glob" && !isArray) return part.value;
    if (part.type === "SimpleExpansion") return expand(part.text.slice(1), isQuoted);
    if (part.type === "ParameterExpansion" && part.prefix === undefined && part.operation === undefined)
      return expand(part.parameter, isQuoted, part.index?.text);
    throw needsShell(file, assignment);
  };
  const joined = (parts: readonly WordPart[], isQuoted: boolean): string =>
    parts.map((part) => textOf(part, isQuoted)).join("");
  const fields = words.flatMap(({ parts, value }) =>
    (parts === undefined ? value : joined(parts, false)).split(boundary),
  );
  const values = fields.filter((field) => field !== "").map((field) => field.replaceAll(quotes, ""));
  if (isArray) return appends ? [...lookUp(name), ...values] : values;
  const own = values.join("").slice(isQuotedWhole ? name.length + 1 : 0);
  const [first = "", ...rest] = appends || wasArray ? lookUp(name) : [];
  return [appends ? first + own : own, ...rest];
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
  const next = `set ${needed} in this file between the lines ${by.line} and ${line}`;
  return new QuorateError("E_ENVIRONMENT", message, { where: file, line, column: 1, found: text, next });
}

function mayBeOverridden(file: string, name: string, { text, line }: ShellWord): QuorateError {
  const place = { where: file, line, column: 1, found: text };
  if (text === syntaxError)
    return new QuorateError("E_ENVIRONMENT", "a shell cannot read this line", { ...place, next: "correct its syntax" });
  const message = `the \`${text}\` in line ${line} may set ${name}, and quorate runs no shell`;
  const next = "give init a copy of the file in which that line is replaced by the assignments that it makes, if any";
  return new QuorateError("E_ENVIRONMENT", message, { ...place, next });
}

const tooLong = (file: string, { name, line }: Assignment): QuorateError =>
  new QuorateError("E_ENVIRONMENT", `${name} unfolds to more than ${longestValue} characters or ${deepest} levels`, {
    where: file,
    line,
    column: 1,
    next: `write the value of ${name} itself`,
  });
