/** Finds the commands of a shell script that set variables, and tells which of them run only under a condition. */
import { forEachChild, parse, type Command, type SyntaxNode, type Word } from "unbash";
import { withLineFeeds } from "../base/files/user-text.js";

export interface ShellWord {
  readonly text: string;
  readonly offset: number;
  /** 1-based. */
  readonly line: number;
}

/** Its text reaches from the name to the end of the line. */
export interface Assignment extends ShellWord {
  readonly name: string;
  /** One word, or those of an array; undefined when only a shell can tell. */
  readonly words: readonly Word[] | undefined;
  readonly isArray: boolean;
  /** `+=` */
  readonly appends: boolean;
  /** The outermost word or operator on which it depends, such as `if` or `&&`; undefined when it always runs. */
  readonly under: ShellWord | undefined;
}

export interface Script {
  /** Of each variable, in the order of the script. */
  readonly assignments: ReadonlyMap<string, readonly Assignment[]>;
  /** The commands that may set any variable: `source`, `.` and `eval`. */
  readonly imports: readonly ShellWord[];
}

type Setting = Pick<Assignment, "name" | "offset"> & Partial<Pick<Assignment, "words" | "isArray" | "appends">>;

const importing: ReadonlySet<string> = new Set(["source", ".", "eval"]);
const declaring: ReadonlySet<string> = new Set(["export", "readonly", "declare", "typeset"]);
/** They set or remove the variables that they name. */
const naming: ReadonlySet<string> = new Set(["unset", "read", "mapfile", "readarray"]);

/** How each construct begins whose commands may run once, often or never. */
const openers: Partial<Record<SyntaxNode["type"], string>> = {
  If: "if",
  Case: "case",
  For: "for",
  ArithmeticFor: "for",
  Select: "select",
  Coproc: "coproc",
  BraceGroup: "{",
  Subshell: "(",
};

export function readScript(script: string): Script {
  const text = withLineFeeds(script.replace(/^\uFEFF/, ""));
  const parsed = parse(text);
  const lines = text.split("\n").flatMap((line, index) => Array<number>(line.length + 1).fill(index + 1));
  const wordAt = (offset: number, word: string): ShellWord => ({ text: word, offset, line: lines[offset] ?? 1 });
  const assignments = new Map<string, Assignment[]>();
  const imports: ShellWord[] = [];

  function add({ name, offset, words, isArray = false, appends = false }: Setting, under: ShellWord | undefined): void {
    const [excerpt = ""] = text.slice(offset, offset + 200).split("\n");
    const earlier = assignments.get(name) ?? [];
    earlier.push({ ...wordAt(offset, excerpt.trim()), name, words, isArray, appends, under });
    assignments.set(name, earlier);
  }

  /** @param isAlone it is neither in the background, nor joined to another command */
  function visit(node: SyntaxNode, outer: ShellWord | undefined, isAlone: boolean): void {
    const opener = node.type === "While" ? node.kind : openers[node.type];
    const under = outer ?? (opener === undefined ? undefined : wordAt(node.pos, opener));
    if (node.type === "For") add({ name: node.name.text, offset: node.pos }, under);
    if (node.type === "Command") {
      if (node.name && importing.has(node.name.text)) imports.push(wordAt(node.name.pos, node.name.text));
      const isBroken = parsed.errors?.some(({ pos }) => pos >= node.pos && pos <= node.end) === true;
      for (const one of settingsOf(node)) add(isAlone && !isBroken ? one : { ...one, words: undefined }, under);
    } else if (node.type === "AndOr" || node.type === "Pipeline") {
      const [operator = ""] = node.operators;
      const joint = under ?? wordAt(text.indexOf(operator, node.commands[0]?.end), operator);
      node.commands.forEach((command, index) => visit(command, index === 0 ? under : joint, false));
    } else if (node.type !== "Word") {
      forEachChild(node, (child) => visit(child, under, node.type !== "Statement" || node.background !== true));
    }
  }

  visit(parsed, undefined, true);
  return { assignments, imports };
}

function settingsOf({ name, prefix, args }: Command): Setting[] {
  if (name && naming.has(name.text)) return args.map(({ text }) => ({ name: text, offset: name.pos }));
  const nodes = name === undefined ? prefix : declaring.has(name.text) ? args : [...prefix, name, ...args.slice(0, 1)];
  const lastWord = nodes.findLastIndex(({ type }) => type === "Word");
  return nodes.flatMap((node, index): Setting[] => {
    const next = nodes[index + 1];
    if (node.type === "Word")
      return next?.type === "Word" && next.text.startsWith("=") ? [{ name: node.text, offset: node.pos }] : [];
    if (node.type !== "Assignment") return [];
    const { value } = node;
    const isArray = value.type === "ArrayValue";
    // A word after it is a command that alone gets the value, or the rest of a value that lacks its quotes.
    const isWhole = node.index === undefined && index > lastWord;
    const words = isArray ? value.elements : [value];
    return [
      { name: node.name, offset: node.pos, words: isWhole ? words : undefined, isArray, appends: node.append === true },
    ];
  });
}
