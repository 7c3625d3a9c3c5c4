/** Tells from the words of a command whether it starts etcd, a shell or a script. Pure. */
import { posix } from "node:path";
import type { Command } from "../flags.ts";

/** These run the command that follows their own arguments. */
const launcher =
  /^(?:env|tini|dumb-init|docker-init|gosu|su-exec|setpriv|sudo|nice|ionice|nohup|chrt|numactl|taskset|timeout)$/;

/** The arguments of these may look like a program, as in `docker run IMAGE etcd`. */
const otherProgram = /(?:^|\/)(?:docker|podman|etcdctl)$/;

export const isShell = (word: string): boolean => /(?:^|\/)(?:ba|da|a)?sh$/.test(word);

const isEtcd = (word: string): boolean => posix.basename(word) === "etcd";

/** Only these files are read, since any other program may be a large binary. */
export const looksLikeScript = (word: string): boolean =>
  /\.(?:ba)?sh$|entry-?point|(?:^|[-_])(?:start|run|launch|setup|bootstrap|wrapper|join)(?:$|[-_])/.test(
    posix.basename(word),
  );

/** etcd's user has the name of its program, as in `gosu etcd etcd`. */
export function withoutLaunchers(words: readonly string[]): readonly string[] {
  if (!launcher.test(posix.basename(words[0] ?? ""))) return words;
  const isProgram = (word: string, index: number): boolean =>
    !word.includes("=") &&
    (isShell(word) ||
      otherProgram.test(word) ||
      looksLikeScript(word) ||
      (isEtcd(word) && (words[index + 1] ?? "-").startsWith("-")));
  return words.slice(Math.max(0, words.findIndex(isProgram)));
}

/** The command that its launchers run, with the variables that they set, as in `env ETCD_NAME=a etcd`. */
export function afterLaunchers({ arguments: given, environment }: Command): Command {
  const words = withoutLaunchers(given);
  const assignments = given.slice(0, given.length - words.length).flatMap((word) => {
    const [, name, value = ""] = /^([A-Za-z_]\w*)=(.*)$/s.exec(word) ?? [];
    return name === undefined ? [] : [[name, value] as const];
  });
  if (assignments.length === 0) return { arguments: words, environment };
  return { arguments: words, environment: { ...environment, ...Object.fromEntries(assignments) } };
}

export const startsEtcd = ([program = "", ...args]: readonly string[]): boolean =>
  isEtcd(program) && !args.some((word) => /^--?(?:version|help)$/.test(word));

/** @returns etcd's arguments in a command that passes them on, such as that of a script which was not read */
export function argumentsForEtcd(words: readonly string[]): readonly string[] | undefined {
  const at = words.findIndex((word, index) => isEtcd(word) && /^--?[a-z]{2}/.test(words[index + 1] ?? ""));
  return at < 0 ? undefined : words.slice(at + 1);
}

export interface ShellCall {
  readonly options: readonly string[];
  /** Whether `script` is the text itself, as after `-c`, and not a path. */
  readonly isInline: boolean;
  readonly script: string;
  readonly args: readonly string[];
}

/** @param words the arguments of a shell */
export function shellCallOf(words: readonly string[]): ShellCall | undefined {
  const at = words.findIndex((word, index) => !/^[-+]/.test(word) && !/^[-+][a-zA-Z]*o$/.test(words[index - 1] ?? ""));
  const script = words[at];
  if (script === undefined) return undefined;
  const options = words.slice(0, at).filter((word) => word !== "--");
  const isInline = options.some((word) => /^-[a-zA-Z]*c/.test(word));
  return { options, isInline, script, args: words.slice(at + (isInline ? 2 : 1)) };
}
