/** A member's flags, as evidence. Pure. */
import type { EtcdStart } from "../../../adapters/host/host.js";
import { everyFlag } from "../../../cluster-file/flags/lines.js";
import { configurationFlags } from "../../../engine/observe/configuration-file.js";
import { configurationFileOf, flagsInForce, type Flags } from "../../../engine/observe/flags.js";
import { flagIn } from "../../../engine/observe/unit-flags.js";

export type Settings = Readonly<Record<string, string>>;

/** Without passwords, also those in URLs. */
export const settingsOf = (flags: Flags): Settings =>
  Object.fromEntries(
    Object.entries(flags)
      .filter(([name]) => !name.includes("password"))
      .map(([name, { value }]) => [name, value.replace(/\/\/[^/@,]*@/g, "//")]),
  );

/** @returns undefined when it has a configuration file that could not be read */
export function flagsOfStart({ arguments: words, environment, configuration }: EtcdStart): Flags | undefined {
  if (configurationFileOf(words, environment) === undefined) return flagsInForce(words, environment, () => undefined);
  return configurationFlags(configuration ?? "");
}

/** The flags in a unit or a run script that quorate wrote. */
export const flagsOfUnit = (text: string): Flags =>
  Object.fromEntries(
    everyFlag.flatMap((name) => {
      const value = flagIn(text, name);
      return value === undefined ? [] : [[name, { value, source: "command line" }]];
    }),
  );

/** The file to which etcd writes its log, unless it also writes to its supervisor. */
export function logFileOf(flags: Flags): string | undefined {
  const outputs = flags["log-outputs"]?.value.split(",") ?? [];
  return outputs.length > 0 && outputs.every((output) => output.startsWith("/") && !output.startsWith("/dev/"))
    ? outputs[0]
    : undefined;
}
