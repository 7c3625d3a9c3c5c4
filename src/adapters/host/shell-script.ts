/**
 * Turns the `.sh` files below src/adapters into the text that is sent to a host. Values are a script's arguments and
 * never a part of its text. A line `. ./FILE.sh` is replaced by that file, since a host has none of these files.
 */
import { posix } from "node:path";
import { invariant } from "../../base/errors/errors.ts";
import { scriptFiles } from "./script-files.ts";

/** A result of quote.ts. Numbers stand for themselves. */
export type Argument = string | number;

const oneWord = /^(?:(?:'[^']*'|\\')+|\d+(?:\.\d+)?)$/;
const comment = /^\s*#/;
const inclusion = /^\. (\.\.?\/\S+\.sh)$/;
/** After these, sh allows no semicolon. */
const continued = /(?: (?:do|then|else|in|\{)|;;|\||&&)$/;

/**
 * A script with its arguments, for the shell loop or `sh -c`.
 * @param file relative to src/adapters, such as "host/scripts/lease.sh"
 */
export function shellScript(file: string, args: readonly Argument[] = []): string {
  const words = args.map(String);
  invariant(
    words.every((word) => oneWord.test(word)),
    `an argument of ${file} is not quoted`,
  );
  return `${["set --", ...words].join(" ")}\n${scriptText(file)}`;
}

/** A wait observes many times per second, with the same scripts. */
const texts = new Map<string, string>();

/** The text of a script without comment lines. Each file that it includes, directly or not, appears once. */
export function scriptText(file: string): string {
  const text = texts.get(file) ?? linesOf(file, new Set()).join("\n");
  texts.set(file, text);
  return text;
}

/**
 * A script as one line, for the command line of ssh. Every login shell (bash, dash, zsh, fish, csh) passes it on
 * unchanged within single quotes, since the file may contain no single quote, backslash or exclamation mark outside of
 * comment lines. It may have no other comments, and no string or here-document of several lines.
 */
export function scriptLine(file: string): string {
  const lines = linesOf(file, new Set())
    .map((line) => line.trim())
    .filter((line) => line !== "");
  const joined = lines.reduce((before, line) => `${before}${continued.test(before) ? " " : "; "}${line}`);
  invariant(!/['\\!]/.test(joined), `${file} has a character that a login shell may change`);
  return joined;
}

function linesOf(file: string, included: Set<string>): string[] {
  if (included.has(file)) return [];
  included.add(file);
  const text = scriptFiles().get(file);
  invariant(text !== undefined, `the script ${file} is missing from this installation`);
  return text
    .trim()
    .split("\n")
    .flatMap((line) => {
      const other = inclusion.exec(line)?.[1];
      if (other !== undefined) return linesOf(posix.join(posix.dirname(file), other), included);
      return comment.test(line) ? [] : [line];
    });
}
