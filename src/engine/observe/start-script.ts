/** The commands of a shell script, such as the one that starts etcd, as far as they can be told without running it. Pure. */
import { unknown, type Command } from "./flags.js";

type Variables = Readonly<Record<string, string>>;

const word = /(?:"[^"]*"|'[^']*'|\$\([^)]*\)|\$\{[^}]*\}|[^\s"';&|])+/g;
const assignment = /^\s*(?:export\s+)?([A-Za-z_]\w*)=(.*)$/;
const start = /(?:^|[\s/;&])etcd\s+(--?[a-z].*)$/;

/** Its last command that starts etcd, with the variables that it sets. What only the shell can know is `unknown`. */
export function startInScript(script: string, environment: Variables): Command {
  const variables = { ...environment };
  let words: string[] = [];
  for (const line of script.replaceAll("\\\n", " ").split("\n")) {
    const [, name, value = ""] = assignment.exec(line) ?? [];
    if (name !== undefined) variables[name] = expand(value.match(word)?.[0] ?? "", variables);
    const args = line.trimStart().startsWith("#") ? undefined : start.exec(line)?.[1];
    if (args !== undefined) words = (args.match(word) ?? []).map((one) => expand(one, variables));
  }
  return { arguments: ["etcd", ...words], environment: variables };
}

/** A wrapper such as tini has etcd's arguments as words of their own, and a shell has them in one. */
export function startBehindScript({ arguments: command, environment }: Command): Command {
  const script = command.includes("-c") || command.includes("-ec") ? command.join("\n") : command.join(" ");
  return startInScript(script, environment);
}

const token = new RegExp(`[;&|]|${word.source}`, "g");

/**
 * Every simple command of a script, with the variables that are set before it. One that a branch or a loop sets is
 * `unknown`.
 * @param args the words of `"$@"`
 */
export function commandsInScript(script: string, environment: Variables, args: readonly string[]): Command[] {
  const variables = { ...environment };
  const commands: Command[] = [];
  let depth = 0;
  for (const { words, isConditional } of script
    .replace(/\\\r?\n/g, " ")
    .split(/\r?\n/)
    .flatMap(commandsInLine)) {
    const first = words.find((one) => !/^(?:then|else|do|export|readonly)$/.test(one)) ?? "";
    if (/^(?:if|case|for|while|until)$/.test(first)) depth += 1;
    if (/^(?:fi|esac|done)$/.test(first)) depth -= 1;
    const [, name, value = ""] = assignment.exec(words.at(-1) ?? "") ?? [];
    const isAssignment = name !== undefined && (first === words.at(-1) || first.endsWith(")"));
    if (isAssignment) variables[name] = depth > 0 || isConditional ? unknown : expand(value, variables);
    else
      commands.push({
        arguments: words.flatMap((one) => fieldsOf(one, variables, args)),
        environment: { ...variables },
      });
  }
  return commands;
}

/** Without its comment and its redirections. */
function commandsInLine(line: string): { words: string[]; isConditional: boolean }[] {
  let command = { words: [] as string[], isConditional: false };
  const commands = [command];
  let isRedirected = false;
  for (const one of line.match(token) ?? []) {
    if (one.startsWith("#")) break;
    if (/^[;&|]$/.test(one)) {
      command = { words: [], isConditional: one !== ";" };
      commands.push(command);
      isRedirected = false;
    } else if (/^\d?[<>]/.test(one)) isRedirected = true;
    else if (!isRedirected) command.words.push(one);
  }
  return commands.filter(({ words }) => words.length > 0);
}

/** The shell splits the value of a variable that stands alone and without quotes. */
function fieldsOf(text: string, variables: Variables, args: readonly string[]): readonly string[] {
  if (/^"?\$(?:[@*]|\{[@*]\})"?$/.test(text)) return args;
  const value = expand(text, variables);
  return /^\$(?:\w+|\{\w+\})$/.test(text) ? value.split(/\s+/).filter((one) => one !== "") : [value];
}

function expand(text: string, variables: Variables): string {
  return text.replace(/'([^']*)'|\$\{(\w+)\}|\$(\w+)|\$\(hostname\)|\$[({].*|`.*|"/g, (whole, ...groups) => {
    const [literal, braced, bare] = groups as (string | undefined)[];
    if (whole === '"') return "";
    const name = whole === "$(hostname)" ? "HOSTNAME" : (braced ?? bare ?? "");
    return literal ?? (Object.hasOwn(variables, name) ? variables[name] : undefined) ?? unknown;
  });
}
