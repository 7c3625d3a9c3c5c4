/** Splits a shell script into its simple commands, and tells which of them run only under a condition. */

export interface ShellWord {
  /** With its quotes. An array is one word with its name. */
  readonly text: string;
  readonly offset: number;
  /** 1-based. */
  readonly line: number;
}

export interface ShellCommand {
  /** Without the reserved words before them, such as `then`. */
  readonly words: readonly ShellWord[];
  /** The outermost word or operator on which it depends, such as `if` or `&&`; undefined when it always runs. */
  readonly under: ShellWord | undefined;
}

const closers: ReadonlyMap<string, string> = new Map([
  ["if", "fi"],
  ["case", "esac"],
  ["for", "done"],
  ["select", "done"],
  ["while", "done"],
  ["until", "done"],
  ["{", "}"],
  ["(", ")"],
]);
const beforeCommand: ReadonlySet<string> = new Set(["then", "else", "elif", "do", "!"]);
const chaining: ReadonlySet<string> = new Set(["&&", "||", "|"]);

const gap = /(?:[^\S\n]|\\\n)*(?:#.*)?/y;
const operator = /\n|&&|\|\||[;&|()]/y;
const redirection = /<<<|<<-?|[<>]&?|&>/y;

export function matchAt(pattern: RegExp, text: string, at: number): RegExpExecArray | null {
  pattern.lastIndex = at;
  return pattern.exec(text);
}

export function lineEnd(text: string, at: number): number {
  const end = text.indexOf("\n", at);
  return end === -1 ? text.length : end;
}

/** @param text with line feeds */
export function commandsIn(text: string): ShellCommand[] {
  const commands: ShellCommand[] = [];
  const blocks: ShellWord[] = [];
  let words: ShellWord[] = [];
  let chain: ShellWord | undefined;
  function endCommand(): void {
    if (words.length > 0) commands.push({ words, under: blocks[0] ?? chain });
    words = [];
  }
  for (const token of tokensIn(text)) {
    const isOperator = matchAt(operator, token.text, 0) !== null;
    const isFirst = words.length === 0;
    // `function NAME {` has no operator before its brace.
    if (isOperator || (token.text === "{" && words[0]?.text === "function")) endCommand();
    if (chaining.has(token.text)) chain ??= token;
    // A line may end after &&.
    else if (isOperator && !(isFirst && token.text === "\n")) chain = undefined;
    if (words.length > 0) words.push(token);
    else if (token.text === closers.get(blocks.at(-1)?.text ?? "")) {
      blocks.pop();
      chain = undefined;
    } else if (closers.has(token.text)) {
      blocks.push(token);
      // It sets a variable.
      if (token.text === "for") words.push(token);
    } else if (!isOperator && !beforeCommand.has(token.text)) words.push(token);
  }
  endCommand();
  return commands;
}

/** Words and operators, without comments and the text of here-documents. */
function* tokensIn(text: string): Generator<ShellWord> {
  let line = 1;
  let delimiters: string[] = [];
  let previous = "";
  for (let at = 0; at < text.length;) {
    const offset = at + (matchAt(gap, text, at)?.[0].length ?? 0);
    if (offset === text.length) return;
    line += linesIn(text.slice(at, offset));
    const sign = (matchAt(redirection, text, offset) ?? matchAt(operator, text, offset))?.[0];
    const token = sign ?? text.slice(offset, wordEnd(text, offset));
    yield { text: token, offset, line };
    if (/^<<-?$/.test(previous)) delimiters.push(token.replaceAll(/["'\\]/g, ""));
    previous = token;
    at = offset + token.length;
    if (token === "\n") [at, delimiters] = [afterDocuments(text, at, delimiters), []];
    line += linesIn(text.slice(offset, at));
  }
}

const linesIn = (text: string): number => text.split("\n").length - 1;

/** A document without its delimiter is taken for a shift, as in `(( 1 << 2 ))`. */
function afterDocuments(text: string, from: number, delimiters: readonly string[]): number {
  let at = from;
  for (const delimiter of delimiters) {
    for (let isEnd = false; !isEnd; at = lineEnd(text, at) + 1) {
      if (at >= text.length) return from;
      isEnd = text.slice(at, lineEnd(text, at)).trim() === delimiter;
    }
  }
  return Math.min(at, text.length);
}

/** A word with an open quote or bracket takes the rest of the script, as it does in a shell. */
function wordEnd(text: string, from: number): number {
  const open: string[] = [];
  for (let at = from; at < text.length; at += 1) {
    const char = text[at] ?? "";
    const before = text[at - 1] ?? "";
    const inside = open.at(-1);
    if (char === inside) open.pop();
    else if (inside === "'") continue;
    else if (char === "\\") at += 1;
    else if (char === "`" || char === '"' || (char === "'" && inside !== '"')) open.push(char);
    else if (char === "{" && before === "$") open.push("}");
    else if (char === "(" && (before === "$" || inside === ")" || (before === "=" && inside === undefined)))
      open.push(")");
    else if (char === "#" && inside === ")" && /[\s(]/.test(before)) at = lineEnd(text, at);
    else if (inside === undefined && at > from && /[\s;&|<>()]/.test(char)) return at;
  }
  return text.length;
}
