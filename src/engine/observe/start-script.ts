/** The commands of a shell script, such as the one that starts etcd, as far as they can be told without running it. */
import type { Command } from "./flags.ts";
import { argumentsForEtcd, startsEtcd } from "./shell/programs.ts";
import { traceStart, type Surroundings } from "./shell/trace.ts";

type Variables = Command["environment"];

export type Scripts = NonNullable<Surroundings["scripts"]>;

export interface StartBehindScript extends Command {
  /** A script was followed to a command that starts etcd. */
  readonly isSeen: boolean;
  /** Every script on the way was read to its end. */
  readonly isWhole: boolean;
}

/** The last command that starts etcd, with the variables that are set for it. What only a run can show is `unknown`. */
export function startBehindScript(start: Command, scripts: Scripts = new Map()): StartBehindScript {
  const { commands, unread, isCut } = traceStart(start, { scripts });
  const own = commands.findLast((command) => startsEtcd(command.arguments));
  const last = own ?? commands.findLast((command) => argumentsForEtcd(command.arguments)) ?? commands.at(-1) ?? start;
  return {
    arguments: own?.arguments ?? ["etcd", ...(argumentsForEtcd(last.arguments) ?? [])],
    environment: last.environment,
    isSeen: own !== undefined,
    isWhole: unread.length === 0 && !isCut,
  };
}

/**
 * Every program that a script may start, with the variables that are set before it.
 * @param args the words of `"$@"`
 */
export const commandsInScript = (script: string, environment: Variables, args: readonly string[]): readonly Command[] =>
  traceStart({ arguments: ["sh", "-c", script, "sh", ...args], environment }).commands;

const mostScripts = 12;
const mostCharacters = 256 << 10;

/** @returns the shell scripts among these files that the commands lead to, and the words for all that they may run */
export function scriptsAmong(starts: readonly Command[], files: Scripts): { scripts: Scripts; words: string[] } {
  const scripts = new Map<string, string>();
  const words: string[] = [];
  while (words.length < mostScripts) {
    const word = starts.flatMap((start) => traceStart(start, { scripts }).unread).find((one) => !words.includes(one));
    if (word === undefined) break;
    words.push(word);
    const text = files.get(word);
    if (text !== undefined && isShellScript(text)) scripts.set(word, text);
  }
  return { scripts, words };
}

/** @param read gives undefined for a file that it cannot read */
export async function readScripts(
  starts: readonly Command[],
  read: (word: string) => Promise<string | undefined>,
): Promise<Scripts> {
  const files = new Map<string, string>();
  for (;;) {
    const { scripts, words } = scriptsAmong(starts, files);
    const unread = words.filter((word) => !files.has(word));
    if (unread.length === 0 || files.size >= mostScripts) return scripts;
    for (const word of unread) files.set(word, (await read(word)) ?? "");
  }
}

const isShellScript = (text: string): boolean =>
  text !== "" && text.length <= mostCharacters && !text.includes("\0") && !/^#!(?!.*sh\b)/.test(text);
