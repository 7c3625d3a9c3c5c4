/** The `--from` of `quorate keys` names a backup, a backup location or a file. */
import { existsSync, statSync } from "node:fs";
import { resolve } from "node:path";
import { QuorateError } from "../../base/errors/errors.ts";
import { living, type SourceOptions } from "./source.ts";

/** A word with a slash is a path, and so is the name of a regular file that cannot mean a backup. */
export const isPath = (word: string, cwd: string): boolean =>
  word.includes("/") ||
  (!/^(\d*|latest|proven|live)$/.test(word) &&
    statSync(resolve(cwd, word), { throwIfNoEntry: false })?.isFile() === true);

/** @returns options in which `from` is only the name of a backup @throws QuorateError E_USAGE */
export function withSourceNamed(options: SourceOptions, cwd: string): SourceOptions {
  const { from, ...rest } = options;
  if (from === undefined || !isPath(from, cwd)) return options;
  if (options.vault !== undefined)
    throw new QuorateError("E_USAGE", `--from ${from} is a path, and --vault names another source`, {
      next: "leave one of them out, or give --from the name of a backup",
    });
  return existsSync(resolve(cwd, from, "backups")) ? { ...rest, vault: [from] } : { ...rest, snapshot: from };
}

/** Like `withSourceNamed`. The running cluster is meant, unless an option applies only to what is stored. */
export function liveByDefault(options: SourceOptions, cwd: string): SourceOptions {
  const { from, snapshot, vault, time } = options;
  return (from ?? snapshot ?? vault ?? time) === undefined
    ? { ...options, from: living }
    : withSourceNamed(options, cwd);
}
