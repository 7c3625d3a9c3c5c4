/** Finds the assignments of a shell script, and leaves their words as they are written. */
import { withLineFeeds } from "../base/files/user-text.js";

export interface Assignment {
  readonly name: string;
  /** One word, or those of an array, with their quotes; undefined when only a shell can tell. */
  readonly words: readonly string[] | undefined;
  readonly isArray: boolean;
  /** `+=` */
  readonly appends: boolean;
  /** From the name to the end of its line. */
  readonly text: string;
  readonly offset: number;
  /** 1-based. */
  readonly line: number;
}

/** Groups: the text in single quotes, and the text in double quotes. */
export const wordPart: string = String.raw`'([^']*)'|"((?:[^"\\]|\\[^])*)"|(?:[^\s'"\\;&|<>()]|\\[^])+`;

const start =
  /[ \t]*(?:(?:export|readonly|declare|typeset)(?:[ \t]+-\w+)*[ \t]+)?([A-Za-z_]\w*)(\[\w*\]|[ \t]+)?(\+?)=/y;
const part = new RegExp(wordPart, "y");
const gapInArray = /(?:\s|\\\n|#.*)*/y;
const separator = /(?:[ \t]|\\\n)*(?:;[ \t]*)?/y;
const endOfLine = /(?:#.*)?(?:\n|$)/y;

/** The assignments of each variable, in the order of the script. */
export function assignmentsIn(script: string): Map<string, Assignment[]> {
  const text = withLineFeeds(script.replace(/^\uFEFF/, ""));
  const all = new Map<string, Assignment[]>();
  let line = 1;
  for (let at = 0; at < text.length;) {
    const found = assignmentAt(text, at, line);
    if (found !== undefined) {
      const earlier = all.get(found.assignment.name) ?? [];
      earlier.push(found.assignment);
      all.set(found.assignment.name, earlier);
    }
    const next = found?.end ?? lineEnd(text, at) + 1;
    line += text.slice(at, next).split("\n").length - 1;
    at = next;
  }
  return all;
}

/** `end` is undefined when the rest of the line is not understood. */
function assignmentAt(
  text: string,
  offset: number,
  line: number,
): { assignment: Assignment; end: number | undefined } | undefined {
  const [head, name, odd, plus] = matchAt(start, text, offset) ?? [];
  if (head === undefined || name === undefined) return undefined;
  const from = offset + head.length;
  const isArray = text[from] === "(";
  const value = isArray ? arrayAt(text, from) : wordAt(text, from);
  const end = value && after(separator, text, value.end);
  const isWhole =
    odd === undefined && end !== undefined && (matchAt(endOfLine, text, end) ?? matchAt(start, text, end));
  const assignment: Assignment = {
    name,
    words: isWhole ? value?.words : undefined,
    isArray,
    appends: plus === "+",
    text: text.slice(offset + head.lastIndexOf(name), Math.min(lineEnd(text, from), from + 200)).trim(),
    offset,
    line,
  };
  return { assignment, end: isWhole ? end : undefined };
}

interface Words {
  readonly words: readonly string[];
  readonly end: number;
}

function wordAt(text: string, from: number): Words {
  let end = from;
  for (let found = matchAt(part, text, end); found !== null; found = matchAt(part, text, end)) end += found[0].length;
  return { words: [text.slice(from, end)], end };
}

/** undefined when the array is not closed, or has more than words in it. */
function arrayAt(text: string, from: number): Words | undefined {
  const words: string[] = [];
  let at = after(gapInArray, text, from + 1);
  while (text[at] !== ")") {
    const word = wordAt(text, at);
    if (word.end === at) return undefined;
    words.push(...word.words);
    at = after(gapInArray, text, word.end);
  }
  return { words, end: at + 1 };
}

function matchAt(pattern: RegExp, text: string, at: number): RegExpExecArray | null {
  pattern.lastIndex = at;
  return pattern.exec(text);
}

const after = (pattern: RegExp, text: string, at: number): number => at + (matchAt(pattern, text, at)?.[0].length ?? 0);

function lineEnd(text: string, at: number): number {
  const end = text.indexOf("\n", at);
  return end === -1 ? text.length : end;
}
