/** A member's flags as plain values, without their sources. Pure. */
import type { Flags, Source } from "../flags.ts";

export type Settings = Readonly<Record<string, string>>;

/** Without passwords, also those in URLs. After a lost quote, a value goes on with other lines, which may have any. */
export const settingsOf = (flags: Flags): Settings =>
  Object.fromEntries(
    Object.entries(flags)
      .filter(([name]) => !name.includes("password"))
      .map(([name, { value }]) => [name, value.replace(/\/\/[^/@,]*@/g, "//").replace(/\n\s*\w+=[^]*/, "")]),
  );

export const flagsFrom = (settings: Settings, source: Source): Flags =>
  Object.fromEntries(Object.entries(settings).map(([name, value]) => [name, { value, source }]));

export const areFromFile = (flags: Readonly<Record<string, { readonly source: string }>> = {}): boolean =>
  Object.values(flags).some(({ source }) => source === "configuration file");

/** @returns the names of the flags that repeat their variables; undefined when there are none */
export function repeatedFlagsOf(flags: Flags = {}): string[] | undefined {
  const names = Object.keys(flags).filter((name) => flags[name]?.repeatsVariable === true);
  return names.length === 0 ? undefined : names;
}

/** The file to which etcd writes its log, unless it also writes to its supervisor. */
export function logFileOf(flags: Flags): string | undefined {
  const outputs = flags["log-outputs"]?.value.split(",") ?? [];
  return outputs.length > 0 && outputs.every((output) => output.startsWith("/") && !output.startsWith("/dev/"))
    ? outputs[0]
    : undefined;
}
