import type { Reachable } from "../../../adapters/host/host.js";
import { reachableHost, type Observation } from "../../observe/observation.js";
import { isBehind } from "../rules/roll.js";
import type { HazardCheck } from "../hazards.js";
import type { Problem } from "../plan.js";

/** Listen addresses that the host lacks, and ports in use. Only for members that are to be started or restarted. */
export const networkHazards: HazardCheck = ({ spec, request, observation, facts }) =>
  spec.members.flatMap((member): Problem[] => {
    const host = reachableHost(observation, member.name);
    const isUp = facts.members[member.name]?.process === "up";
    if (host === undefined || (isUp && !isBehind(request, facts, member))) return [];
    const problems: Problem[] = [];
    const urls = [...member.client.listen, ...member.peer.listen, ...(member.metrics ?? [])];
    for (const address of new Set(urls.map((url) => new URL(url).hostname.replace(/[[\]]/g, "")))) {
      const wildcard = address === "0.0.0.0" || address === "::";
      if (!wildcard && !host.addresses.includes(address)) {
        const message = `${member.name} is to listen on ${address}, but its machine has ${host.addresses.join(", ")}`;
        problems.push({ code: "E_ADDRESS_NOT_HERE", member: member.name, message, severity: "refuse" });
      }
    }
    const foreign = host.listeners.filter(({ pid }) => !isUp || !isMember(pid, host, observation));
    // One process may listen on several addresses.
    for (const listener of new Map(foreign.map((one) => [`${one.port} ${one.pid}`, one])).values()) {
      const holder = listener.command === undefined ? "another process" : `${listener.command} (pid ${listener.pid})`;
      const message = `port ${listener.port} on ${member.name} is taken by ${holder}`;
      // An unknown owner may have ended: a killed etcd keeps its ports until the kernel has released its resources.
      const passing = listener.command === undefined ? ({ passing: true } as const) : {};
      problems.push({ code: "E_PORT_TAKEN", member: member.name, message, severity: "refuse", ...passing });
    }
    return problems;
  });

/** Whether the process is this member, or another one on the same machine, which may change its port too. */
const isMember = (pid: number | undefined, { machineId }: Reachable, observation: Observation): boolean =>
  Object.keys(observation.hosts).some((name) => {
    const host = reachableHost(observation, name);
    return host?.machineId === machineId && host.service.pid === pid;
  });
