/** The refusal for blocked ports, with the commands that open them. Pure. */
import type { Firewall } from "../../adapters/host/host.ts";
import { again, byHand, command, joined, namesText, onlyIf } from "../../base/errors/advice.ts";
import { generally } from "../../base/errors/instructions.ts";
import type { Remedy } from "../../base/errors/remedy.ts";
import type { Endpoint, MemberSpec, Spec } from "../../cluster-file/spec.ts";
import { refuse, type Problem } from "../../engine/plan/plan.ts";

export interface Dial {
  /** A member's name; undefined for this machine. */
  readonly from: string | undefined;
  readonly to: MemberSpec;
  readonly endpoint: Endpoint;
  /** new: the member has yet to start. serving: its etcd is known to listen there. */
  readonly state: "new" | "serving" | "unknown";
}

export interface BlockedDial extends Dial {
  readonly result: string;
}

/** A port that has to be opened. */
export interface Opening {
  readonly member: MemberSpec;
  readonly port: number;
  readonly firewall: Firewall | undefined;
}

type Group<T> = [T, ...T[]];

export function firewallProblem(spec: Spec, blocked: readonly BlockedDial[], openings: readonly Opening[]): Problem {
  const names = [...new Set(openings.map(({ member }) => member.name))];
  const message = `connections to ${portsText(portsOf(openings))} of ${namesText(names)} do not get through`;
  const lines = grouped(blocked, ({ endpoint, result }) => [endpoint.url, result]).map(dialsLine);
  const advice = generally(...remediesFor(spec, blocked, openings));
  return { ...refuse("E_PORT_BLOCKED", undefined, message, advice), found: lines.join("\n") };
}

function dialsLine(dials: Group<BlockedDial>): string {
  const [{ to, endpoint, result }] = dials;
  const sources = namesText(dials.map(({ from }) => from ?? "this machine"));
  return `${to.name} (${endpoint.address}) port ${endpoint.port} from ${sources}: ${result}`;
}

function remediesFor(spec: Spec, blocked: readonly BlockedDial[], openings: readonly Opening[]): Remedy[] {
  const byHost = grouped(openings, ({ member, firewall }) => [member.name, firewall]);
  const alike = grouped(byHost, (host) => [portsOf(host), host[0].firewall, sudoFor(host[0].member)]);
  const remedies = alike.map(howToOpen);
  if (spec.tls === undefined && openings.some(({ firewall }) => firewall !== undefined))
    remedies.push(byHand`this cluster has no TLS, so limit these rules to the addresses of its members and clients`);
  remedies.push(
    onlyIf(
      "a cloud's security group or another firewall is in between",
      byHand`allow the same ports in that firewall too`,
    ),
  );
  if (blocked.every(({ from }) => from === undefined))
    remedies.push(
      onlyIf("this machine may use only SSH", byHand`set \`ssh.ports: tunnel\` in the cluster file instead`),
    );
  return [...remedies.map((remedy) => joined("; ", remedy)), joined("; then ", again)];
}

/** @param hosts the openings of each host, which are the same on all */
function howToOpen(hosts: Group<Group<Opening>>): Remedy {
  const names = namesText(hosts.map(([{ member }]) => member.name));
  const [{ member, firewall }] = hosts[0];
  const ports = portsOf(hosts[0]);
  if (firewall === undefined) return byHand`allow ${portsText(ports)} in the firewall of ${names}`;
  const sudo = sudoFor(member);
  if (firewall.program === "ufw")
    return byHand`on ${names}, run ${command(...sudo, "ufw", "allow", `${ports.join(",")}/tcp`)}`;
  const zone = firewall.zone === undefined ? [] : [`--zone=${firewall.zone}`];
  const now = [...sudo, "firewall-cmd", ...zone, ...ports.map((port) => `--add-port=${port}/tcp`)];
  // A reload would discard the host's other rules that are not permanent.
  return byHand`on ${names}, run ${command(...now)} and ${command(...now, "--permanent")}`;
}

const sudoFor = ({ host }: MemberSpec): string[] => (host.kind === "ssh" && host.become !== "none" ? ["sudo"] : []);

const portsOf = (openings: readonly Opening[]): number[] =>
  [...new Set(openings.map(({ port }) => port))].sort((a, b) => a - b);

const portsText = (ports: readonly number[]): string =>
  `TCP ${ports.length === 1 ? "port" : "ports"} ${namesText(ports.map(String))}`;

function grouped<T>(items: readonly T[], keyOf: (item: T) => readonly unknown[]): Group<T>[] {
  const groups = new Map<string, Group<T>>();
  for (const item of items) {
    const key = JSON.stringify(keyOf(item));
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [item]);
    else group.push(item);
  }
  return [...groups.values()];
}
