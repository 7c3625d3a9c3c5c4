/** Makes an advised command of quorate from the present one. Pure. */
import type { Sudo } from "./remedy.ts";
import { backupFlags, repeatedFlags, targetFlags } from "./repeated-flags.ts";

/** What the operator has typed that another command needs too. It contains no secret. */
export interface Invocation {
  /** The flags that name the cluster and the credentials for it. */
  readonly words?: readonly string[] | undefined;
  /** The flags that name backup locations, keys, and files with passwords. */
  readonly keyWords?: readonly string[] | undefined;
  readonly sudo?: Sudo | undefined;
}

interface Reading {
  /** A command that can read keys from the cluster or from backups is to read backups. Default: with `--from`. */
  readonly readsBackups?: boolean | undefined;
}

/**
 * The command keeps the target, and each other flag that it takes and does not have itself.
 * @param args the words after `quorate` @returns all words, from `sudo` or `quorate` on
 */
export function advisedCommand(present: Invocation, args: readonly string[], reading: Reading = {}): string[] {
  const { words = [], keyWords = [], sudo } = present;
  const taken = [...targetFlags, ...repeatedFlags(args)];
  const leftOut = [...args, ...excludedBy(args, reading)];
  const repeated = optionsIn([...words, ...keyWords]).filter(
    ({ flag }) => taken.includes(flag) && !leftOut.includes(flag),
  );
  return [...(sudo === "had" ? ["sudo"] : []), "quorate", ...args, ...repeated.flatMap((option) => option.words)];
}

/** With a backup location, these commands read a backup in place of the cluster. */
const keyReaders: readonly string[] = ["keys", "du", "export"];

function excludedBy(args: readonly string[], { readsBackups = args.includes("--from") }: Reading): readonly string[] {
  if (args.includes("--snapshot")) return ["--vault"];
  if (args[0] === "restore" && args.includes("--undo")) return backupFlags;
  return keyReaders.includes(args[0] ?? "") && !readsBackups ? backupFlags : [];
}

interface TypedOption {
  readonly flag: string;
  /** The flag with its value. */
  readonly words: string[];
}

function optionsIn(words: readonly string[]): TypedOption[] {
  const options: TypedOption[] = [];
  for (const word of words) {
    const flag = /^(?:-f$|--[a-z-]+)/.exec(word)?.[0];
    if (flag === undefined) options.at(-1)?.words.push(word);
    else options.push({ flag, words: [word] });
  }
  return options;
}
