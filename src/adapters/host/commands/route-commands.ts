/** Scripts that show how a host reaches others. They change nothing. */
import type { HostAction, Route } from "../action.js";
import type { Command } from "./command.js";
import { quote } from "../quote.js";

/** etcd gives a dial a little more than a second; a lost packet is sent again after one. */
const connectSeconds = 4;

const showRoute = [
  "show_route() {",
  '  route=$(ip route get "$2" 2>/dev/null) ||',
  '    route=$(ip route get "$(getent ahosts "$2" | sed -n \'1s/ .*//p\')" 2>/dev/null) || return 0',
  '  case $route in *" src "*) route=${route#*" src "}; echo "$1 source ${route%%[!0-9a-f.:]*}";; esac',
  "}",
];

const showConnection = [
  "show_connection() {",
  "  command -v bash >/dev/null || return 0",
  `  said=$(timeout ${connectSeconds} bash -c ': </dev/tcp/$0/$1' "$2" "$3" 2>&1)`,
  "  case $?:$said in",
  '    0:*) echo "$1 connection open";;',
  `    124:*) echo "$1 connection no answer within ${connectSeconds} s";;`,
  '    *"Connection refused"*) echo "$1 connection refused";;',
  '    *"No route to host"*) echo "$1 connection no route to host";;',
  '    *"is unreachable"*) echo "$1 connection network is unreachable";;',
  '    *"not known"*|*"name resolution"*) echo "$1 connection the name cannot be resolved";;',
  "  esac",
  "}",
];

export function probeRoutes({ targets, connects, answer }: Extract<HostAction, { do: "probe-routes" }>): Command {
  const calls = targets.flatMap(({ address, port }, index) => [
    `show_route ${index} ${quote(address)}`,
    ...(connects ? [`show_connection ${index} ${quote(address)} ${port} &`] : []),
  ]);
  return {
    intent: "look up the routes to its peers",
    script: [...showRoute, ...showConnection, ...calls, "wait"].join("\n"),
    answer: (stdout) => answer(targets.map((_, index) => routeIn(stdout, index))),
  };
}

const routeIn = (stdout: string, index: number): Route => ({
  source: new RegExp(`^${index} source (\\S+)$`, "m").exec(stdout)?.[1],
  connection: new RegExp(`^${index} connection (.+)$`, "m").exec(stdout)?.[1],
});

export function resolveNames({ names, address, answer }: Extract<HostAction, { do: "resolve" }>): Command {
  const script = [
    "command -v getent >/dev/null || exit 0",
    "echo resolved",
    ...names.map((name) => `getent ahosts -- ${quote(name)} | sed 's/ .*//'`),
    `getent hosts -- ${quote(address)} | sed 's/^[^ ]*//'`,
  ];
  return {
    intent: `resolve ${names.join(", ")}`,
    script: script.join("\n"),
    answer: (stdout) => answer(stdout === "" ? undefined : stdout.trim().split(/\s+/).slice(1)),
  };
}
