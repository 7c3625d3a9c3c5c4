import { reachableHost } from "../../observe/observation.js";
import { isBehind } from "../rules/roll.js";
import type { HazardCheck } from "../hazards.js";
import type { Problem } from "../plan.js";
import { takenPorts } from "./taken-ports.js";

/** Listen addresses that the host lacks, and ports in use. Only for members that are to be started or restarted. */
export const networkHazards: HazardCheck = (context) => {
  const { spec, request, observation, facts } = context;
  return spec.members.flatMap((member): Problem[] => {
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
    return [...problems, ...takenPorts(context, member, host)];
  });
};
