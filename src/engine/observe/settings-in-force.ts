/** The flags of one etcd → the settings that a cluster file would have for them. Pure. */
import { forbiddenFlag } from "../../cluster-file/flags/forbidden.ts";
import { everyFlag, flagsOf } from "../../cluster-file/flags/lines.ts";
import { lineOf } from "../../base/versions/versions.ts";
import { isDefault } from "./defaults.ts";
import type { Flags } from "./flags.ts";

/** Whether this version lacks the flag: etcd ignores its variable, but would not start with it on the command line. */
export const isIgnored = (name: string, version: string): boolean => !flagsOf(version).includes(name);

/** Settings that are known to etcd, not default, and not covered by other parts of the cluster file. */
export function settingsIn(flags: Flags, version: string): Record<string, string> {
  const mode = flags["auto-compaction-mode"]?.value ?? "periodic";
  return Object.fromEntries(
    Object.entries(flags).flatMap(([name, { value, source }]) => {
      if (forbiddenFlag(name) !== undefined || !everyFlag.includes(name)) return [];
      if (source === "environment" && isIgnored(name, version)) return [];
      if (isDefault(lineOf(version), name, value)) return [];
      // etcd reads a bare number as hours; the cluster file needs the unit.
      const hours = name === "auto-compaction-retention" && mode === "periodic" && /^\d+$/.test(value);
      return [[name, hours ? `${value}h` : value]];
    }),
  );
}
