/** Commands that show how a host reaches others. They change nothing. */
import type { Firewall, HostAction, Route } from "../action.ts";
import type { Command } from "./command.ts";
import { quote } from "../quote.ts";
import { shellScript } from "../shell-script.ts";

export function probeRoutes({ targets, connects, answer }: Extract<HostAction, { do: "probe-routes" }>): Command {
  const places = targets.flatMap(({ address, port }) => [quote(address), port]);
  return {
    intent: "look up the routes to its peers",
    script: shellScript("host/scripts/probe-routes.sh", [quote(connects ? "connections" : "routes"), ...places]),
    answer: (stdout) => answer(targets.map((_, index) => routeIn(stdout, index))),
  };
}

function routeIn(stdout: string, index: number): Route {
  const [, began, ended] = new RegExp(`^${index} times (\\d+\\.\\d+) (\\d+\\.\\d+)$`, "m").exec(stdout) ?? [];
  return {
    source: new RegExp(`^${index} source (\\S+)$`, "m").exec(stdout)?.[1],
    connection: new RegExp(`^${index} connection (.+)$`, "m").exec(stdout)?.[1],
    ...(began !== undefined && { tookMs: Math.round((Number(ended) - Number(began)) * 1e6) / 1_000 }),
  };
}

export const holdPort = ({ port, answer }: Extract<HostAction, { do: "hold-port" }>): Command => ({
  intent: `listen at port ${port}`,
  script: shellScript("host/scripts/hold-port.sh", [quote("start"), port]),
  answer: (stdout) => answer(/^\d+$/.test(stdout.trim()) ? Number(stdout) : undefined),
});

export const releasePort = ({ pid }: Extract<HostAction, { do: "release-port" }>): Command => ({
  intent: "stop listening",
  script: shellScript("host/scripts/hold-port.sh", [quote("stop"), pid]),
});

export const findFirewall = ({ address, answer }: Extract<HostAction, { do: "find-firewall" }>): Command => ({
  intent: "look for a firewall",
  script: shellScript("host/scripts/find-firewall.sh", [quote(address)]),
  answer: (stdout) => answer(firewallIn(stdout)),
});

function firewallIn(stdout: string): Firewall | undefined {
  const [program, zone] = stdout.trim().split(/\s+/);
  if (program === "firewalld") return { program, zone };
  return program === "ufw" ? { program } : undefined;
}

export function resolveNames({ names, address, answer }: Extract<HostAction, { do: "resolve" }>): Command {
  return {
    intent: `resolve ${names.join(", ")}`,
    script: shellScript("host/scripts/resolve-names.sh", [address, ...names].map(quote)),
    answer: (stdout) => answer(stdout === "" ? undefined : stdout.trim().split(/\s+/).slice(1)),
  };
}
