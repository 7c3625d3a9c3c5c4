/** Finds the commands of quorate in pages and messages, as the words that a shell would pass on. */
import { verbs } from "../../src/cli/verbs.ts";
import { textsIn, type SourceText } from "./source-texts.ts";

export interface FoundCommand {
  /** Without `quorate`. */
  readonly words: readonly string[];
  /** A sentence that names a command, and does not say to run it, may leave out its arguments. */
  readonly isMention: boolean;
}

/** Stands for a value that the reader or the program fills in. Options take it as a name and as a number. */
const anyValue = "1";

/** What stands for the placeholders that the parser would not take as they are. */
const examples: ReadonlyMap<string, string> = new Map([
  ["N", anyValue],
  ["COUNT", anyValue],
  ["SECONDS", anyValue],
  ["COMMAND", "up"],
  ['"$committed"', "2026-03-14T09:30:00Z"],
  ["[options]", ""],
]);

/** `quorate` where a shell takes it as the program. */
const programInLine = /(?:^|[;|(]|&&|\$ |\b(?:cmd|command|shell|run): |^\s*- )\s*(?:sudo |npx )?quorate +(?=\S)/g;
/** The words up to an operator, a redirection, a comment, or the column with an explanation. */
const argumentsInLine = /^(?:"[^"]*"|'[^']*'|(?! {2}| #)[^;|&<>)])*/;

function commandsInLine(line: string, isMention: boolean): FoundCommand[] {
  return [...line.matchAll(programInLine)].map(({ index, 0: program }) => {
    const rest = argumentsInLine.exec(line.slice(index + program.length))?.[0] ?? "";
    const words = (rest.match(/(?:"[^"]*"|'[^']*'|\S)+/g) ?? [])
      .map((word) => examples.get(word) ?? word.replaceAll(/["'[\]…]/g, ""))
      .filter((word) => word !== "");
    return { words, isMention };
  });
}

export function commandsInProse(prose: string): FoundCommand[] {
  return [...prose.matchAll(/(\brun\s+)?`([^`]+)`/gi)].flatMap(([, run, code = ""]) =>
    commandsInLine(code.replaceAll(/\s+/g, " "), run === undefined),
  );
}

/** Lines of a block that is printed output count only after a prompt, or between backticks. */
export function commandsInPage(page: string): FoundCommand[] {
  const block = /^ *```(\w*)\n(.*?)^ *```$/gms;
  const lines = [...page.matchAll(block)].flatMap(([, kind = "", content = ""]) =>
    content
      .replaceAll("\\\n", "")
      .split("\n")
      .filter((line) => ["", "sh", "bash", "yaml"].includes(kind) || /^\s*\$ /.test(line)),
  );
  const prose = [page.replaceAll(block, ""), ...[...page.matchAll(block)].map(([, , content = ""]) => content)];
  return [...lines.flatMap((line) => commandsInLine(line, false)), ...prose.flatMap(commandsInProse)];
}

const verbNames: string = verbs.map(({ name }) => name).join("|");
/** A command without backticks is a whole text or its end, such as the next step of an alert. */
const bareCommand = new RegExp(`(?:^|: )(quorate (?:${verbNames})(?: [a-z-]+)?(?: --[^,;\`]*)?)$`);

export function commandsInSource(source: string): FoundCommand[] {
  return textsIn(source)
    .filter(({ text }) => text.includes("quorate "))
    .flatMap(variantsOf)
    .map((text) => text.replaceAll(/<[a-z]+>/g, anyValue))
    .flatMap((text) => [...commandsInProse(text), ...commandsInLine(bareCommand.exec(text)?.[1] ?? "", false)]);
}

/** The text with each side of the choices between two strings in it, and with examples for all other values. */
function variantsOf({ text, values }: SourceText): string[] {
  const choices = values.map((value) => /\? "([^"]*)" : "([^"]*)"$/.exec(value)?.slice(1));
  const sides = choices.some((choice) => choice !== undefined) ? [0, 1] : [0];
  return sides.map((side) =>
    text
      .split("\0")
      .reduce((joined, part, index) => `${joined}${choices[index - 1]?.[side] ?? valueAfter(joined)}${part}`),
  );
}

/** A value right behind a word adds options to it, or nothing. */
function valueAfter(text: string): string {
  if (text.endsWith("quorate help ")) return "COMMAND";
  return /[a-z]$/.test(text) ? "" : anyValue;
}
