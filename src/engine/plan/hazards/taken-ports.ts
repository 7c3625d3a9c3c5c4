/** Ports that a member needs and that another process holds. On one machine, that may be another member. */
import type { Reachable } from "../../../adapters/host/host.ts";
import type { MemberSpec } from "../../../cluster-file/spec.ts";
import { reachableHost } from "../../observe/observation.ts";
import { otherClustersOn } from "../../observe/other-cluster.ts";
import type { HazardContext } from "../hazards.ts";
import { refuse, type Problem } from "../plan.ts";

type Listener = Reachable["listeners"][number];

export function takenPorts(context: HazardContext, member: MemberSpec, host: Reachable): Problem[] {
  const isUp = context.facts.members[member.name]?.process === "up";
  // One process may listen on several addresses.
  const listeners = [...new Map(host.listeners.map((one) => [`${one.port} ${one.pid}`, one])).values()];
  const ownPorts = listeners.filter(({ pid }) => pid === host.service.pid).map(({ port }) => port);
  const problems: Problem[] = [];
  const held = new Map<MemberSpec, number[]>();
  for (const listener of listeners) {
    const { port } = listener;
    const holder = holderOf(context, host, listener);
    if (holder === undefined || (holder === member && !isUp))
      problems.push(takenByProcess(member, listener, otherClustersOn(context.spec, host)));
    else if (!isUp || !(ownPorts.includes(port) || keeps(context, holder, port) || movesFirst(context, holder, member)))
      held.set(holder, [...(held.get(holder) ?? []), port]);
  }
  return [...problems, ...Array.from(held, ([holder, ports]) => takenByMember(context, member, holder, ports))];
}

function holderOf(
  { spec, observation }: HazardContext,
  { machineId }: Reachable,
  { pid }: Listener,
): MemberSpec | undefined {
  if (pid === undefined) return undefined;
  return [...spec.members, ...spec.former].find(({ name }) => {
    const host = reachableHost(observation, name);
    return host?.machineId === machineId && host.service.pid === pid;
  });
}

/** A cluster file can give two members one port only at different addresses. */
function keeps({ spec }: HazardContext, holder: MemberSpec, port: number): boolean {
  const metricsPorts = (holder.metrics ?? []).map((url) => Number(new URL(url).port));
  return spec.members.includes(holder) && [holder.client.port, holder.peer.port, ...metricsPorts].includes(port);
}

/** A plan removes members before it restarts any, and frees a peer URL before it gives that to another member. */
const movesFirst = ({ spec, facts }: HazardContext, holder: MemberSpec, member: MemberSpec): boolean =>
  spec.former.includes(holder) || facts.members[holder.name]?.listedPeerUrl === member.peer.url;

/** @param clusters quorate's others on that host, whose members must not be advised away */
function takenByProcess({ name }: MemberSpec, { port, pid, command }: Listener, clusters: readonly string[]): Problem {
  const holder = command === undefined ? "another process" : `${command} (pid ${pid})`;
  const message = `port ${port} on ${name} is taken by ${holder}`;
  // An unknown owner may have ended: a killed etcd keeps its ports until the kernel has released its resources.
  const passing = command === undefined ? ({ passing: true } as const) : {};
  const problem: Problem = { code: "E_PORT_TAKEN", member: name, message, severity: "refuse", ...passing };
  if (clusters.length === 0 || (command ?? "etcd") !== "etcd") return problem;
  const others = clusters.join(" or ");
  return {
    ...problem,
    message: `${message}, which may be a member of quorate's cluster ${others}`,
    next: `if this file describes ${others}, correct its \`name\`. A second cluster needs other ports`,
  };
}

function takenByMember(
  { spec }: HazardContext,
  { name }: MemberSpec,
  holder: MemberSpec,
  ports: readonly number[],
): Problem {
  const numbers = `${ports.length === 1 ? "port" : "ports"} ${ports.toSorted((one, other) => one - other).join(" and ")}`;
  const message = `${name} needs ${numbers}, where the member ${holder.name} still listens`;
  const next = spec.former.includes(holder)
    ? `to rename ${holder.name}, give ${name} ports that no member uses. ${name} then joins as a new member and copies the data, and ${holder.name} is removed. A later run can change the ports of ${name}`
    : `give ${name} ports that no member uses; once ${holder.name} no longer uses its present ports, a later run can give them to ${name}`;
  return refuse("E_PORT_TAKEN", name, message, next);
}
