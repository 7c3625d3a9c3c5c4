/**
 * Refuses an option whose value was forgotten. commander would take the next option for the value, and that option's
 * value, which may be a password, for an argument.
 */
import type { Command } from "commander";
import { valuedOption } from "./words.ts";

/** A password may look like anything. So may any other value, if it follows an "=". */
export function refuseMissingValue(command: Command, words: readonly string[]): void {
  const isOption = (word: string): boolean => command.options.some(({ long }) => long === word.split("=")[0]);
  for (let at = 0; at < words.length && words[at] !== "--"; at += 1) {
    const option = valuedOption(words[at], [command]);
    if (option === undefined) continue;
    at += 1;
    if (option.long !== "--password" && isOption(words[at] ?? ""))
      command.error(`option '${option.flags}' argument missing`);
  }
}
