/** Finds the commands in printed advice, and splits them into words as a shell does. Pure. */

/** A pattern for one word with its quotes. quorate prints no other quotes than these. */
export const wordPattern = String.raw`(?:'[^']*'|\\'|[^\s'])+`;

export const unquoted = (word: string): string => word.replaceAll(/'([^']*)'|\\(')/g, "$1$2");

export const wordsOf = (command: string): string[] => (command.match(new RegExp(wordPattern, "g")) ?? []).map(unquoted);

/** The reverse of `wordsOf`. Plain words get no quotes. */
export const commandOf = (words: readonly string[]): string =>
  words.map((word) => (/^[\w./:@%+=,-]+$/.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`)).join(" ");

export const withoutSudo = (words: readonly string[]): readonly string[] =>
  words[0] === "sudo" ? words.slice(1) : words;

/** @returns each command between backticks that begins with one of the programs, as it is printed */
export const commandsIn = (text: string, programs: readonly string[] = ["quorate", "etcdctl", "etcdutl"]): string[] =>
  text
    .matchAll(new RegExp(`\`((?:${programs.join("|")})\\s[^\`]+)\``, "g"))
    // A terminal wraps long lines.
    .map(([, command = ""]) => command.replaceAll(/\s*\n\s*/g, " "))
    .toArray();

/** @returns the arguments of each command of this program in the text */
export const argumentsIn = (text: string, program = "quorate"): string[][] =>
  commandsIn(text, [program]).map((command) => wordsOf(command).slice(1));

/**
 * Reads a step that only says to repeat the command, such as "run the same command with --force".
 * @returns the flags to add; undefined for any other step, also for one with a blank such as ID
 */
export function flagsOfRepetition(text: string): string[] | undefined {
  const repetition = /^(?:then )?(?:run )?the same command(?: again)?(?: with (--[a-z-]+(?: [^\sA-Z.;]+)?))?[.;]?$/;
  const match = repetition.exec(text);
  return match === null ? undefined : wordsOf(match[1] ?? "");
}
