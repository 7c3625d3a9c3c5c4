/** An option that is given twice adds up or is refused; commander alone would silently keep the last value. */
import type { Command } from "commander";
import { withoutPasswords } from "../connection/passwords.ts";

/** Call it after the command's options are declared. The same value twice is harmless, and accepted. */
export function refuseRepeats(command: Command): void {
  const earlier = new Map<string, readonly string[]>();
  const quoted = (words: readonly string[]): string => `'${withoutPasswords(words).join(" ")}'`;
  for (const option of command.options) {
    const name = option.attributeName();
    command.on(`option:${option.name()}`, (value: string | undefined) => {
      if (Array.isArray(command.getOptionValue(name))) return;
      const typed = value === undefined ? [`${option.long}`] : [`${option.long}`, value];
      const before = earlier.get(name) ?? typed;
      if (before.join(" ") !== typed.join(" "))
        command.error(`${quoted(before)} and ${quoted(typed)} exclude each other: this option takes one value`);
      earlier.set(name, typed);
    });
  }
}
