/** The command with which a shell script starts etcd, as far as it can be told without running it. Pure. */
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

function expand(text: string, variables: Variables): string {
  return text.replace(/'([^']*)'|\$\{(\w+)\}|\$(\w+)|\$\(hostname\)|\$[({].*|`.*|"/g, (whole, ...groups) => {
    const [literal, braced, bare] = groups as (string | undefined)[];
    if (whole === '"') return "";
    const name = whole === "$(hostname)" ? "HOSTNAME" : (braced ?? bare ?? "");
    return literal ?? (Object.hasOwn(variables, name) ? variables[name] : undefined) ?? unknown;
  });
}
