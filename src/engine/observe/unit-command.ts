/** A systemd unit or a run script → the command line and the variables that it gives etcd. Pure. */
import { expanded, serviceSection, splitWords, startedBy } from "../../adapters/host/places/systemd/unit-file.ts";
import { unknown, type Command } from "./flags.ts";
import { afterLaunchers } from "./shell/programs.ts";

/** QUORATE_CONFIG in a unit or run script; undefined in one that quorate did not write. */
export const configIn = (text: string): string | undefined => /QUORATE_CONFIG=["']?([0-9a-z.+]+)/.exec(text)?.[1];

/** Of the unit file alone. What its environment files and systemd's specifiers would add is `unknown`. */
export function commandOfUnit(text: string): Command {
  const section = serviceSection([text.replace(/%./g, (specifier) => (specifier === "%%" ? specifier : unknown))]);
  const { unset } = startedBy(section, () => undefined);
  const assignments = [...unset.map((name) => `${name}=${unknown}`), ...(section["Environment"] ?? [])];
  return startedBy({ ...section, Environment: assignments }, () => undefined);
}

/** A word as `shellWord` writes it. */
const quotedWord = /(?:'[^']*'|\\')+/g;

/** Of a script that `renderRunScript` has written: `exec env`, the variables, and the command. */
export function commandOfRunScript(text: string): Command {
  const start = text.search(/^exec env /m);
  const quoted = start === -1 ? [] : (text.slice(start).match(quotedWord) ?? []);
  const words = quoted.map((word) => word.replace(/'([^']*)'|\\(')/g, "$1$2"));
  const environment: Record<string, string> = {};
  for (const [index, word] of words.entries()) {
    const [, name, value = ""] = /^(\w+)=(.*)$/s.exec(word) ?? [];
    if (name === undefined) return { arguments: words.slice(index), environment };
    environment[name] = value;
  }
  return { arguments: [], environment };
}

/** Assignments for Go's runtime and `exec` before the program, as in `GOMAXPROCS=$(nproc) /usr/bin/etcd`. */
const prefix = /^\s*(?:GO[A-Z]+=(?:\$\([^()]*\)|[^\s$`]*)\s+)*(?:exec\s+)?/;

/** The command inside `sh -c`, if it is a single one that computes nothing; otherwise the words as they are. */
export function withoutShell({ arguments: words, environment }: Command): readonly string[] {
  const [program = "", option, script, ...rest] = words;
  if (!/(^|\/)(ba|da)?sh$/.test(program) || option !== "-c" || script === undefined || rest.length > 0) return words;
  const command = script.replace(prefix, "");
  if (/[;&|<>()`]/.test(command)) return words;
  const inner = splitWords(command).flatMap((word) => expanded(word, environment, () => undefined));
  return inner.some((word) => word.includes("$")) ? words : inner;
}

/** The command from its program on, where a simple shell command or a launcher stands before that. */
export const withoutLauncher = (command: Command): Command =>
  afterLaunchers({ arguments: withoutShell(command), environment: command.environment });

/** Only systemd can replace the specifiers that are left, such as `%H`. */
export function withoutSpecifiers({ arguments: words, environment }: Command): Command {
  const hidden = (text: string): string => text.replace(/%[A-Za-z]/g, unknown);
  const variables = Object.entries(environment).map(([name, value]) => [name, hidden(value)] as const);
  return { arguments: words.map(hidden), environment: Object.fromEntries(variables) };
}
