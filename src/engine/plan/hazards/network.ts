import { addressIn } from "../../../cluster-file/any-address.ts";
import type { MemberSpec } from "../../../cluster-file/spec.ts";
import { reachableHost } from "../../observe/observation.ts";
import { isBehind } from "../rules/roll.ts";
import type { HazardCheck } from "../hazards.ts";
import type { Problem } from "../plan.ts";
import { takenPorts } from "./taken-ports.ts";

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
        const next = `in the entry of ${member.name} in the cluster file, ${corrections(member, address).join("; and ")}`;
        problems.push({ code: "E_ADDRESS_NOT_HERE", member: member.name, message, next, severity: "refuse" });
      }
    }
    return [...problems, ...takenPorts(context, member, host)];
  });
};

/** The fields from which a listener has this address. */
function corrections(member: MemberSpec, address: string): string[] {
  const has = (urls: readonly string[]): boolean => urls.some((url) => addressIn(url).host === address);
  const sides = (["client", "peer"] as const).filter((side) => has(member[side].listen));
  const dialled = sides.filter((side) => member[side].address === address);
  const listens = (some: readonly string[]): string => some.map((side) => `\`${side}.listen\``).join(" and ");
  const others = sides.filter((side) => !dialled.includes(side));
  const field = member.client.address === member.peer.address ? "address" : `${dialled.join()}.address`;
  return [
    ...(dialled.length === 0
      ? []
      : [`correct \`${field}\`, or behind NAT set ${listens(dialled)} to an address of the machine`]),
    ...(others.length === 0 ? [] : [`set ${listens(others)} to addresses of the machine`]),
    ...(has(member.metrics ?? []) ? ["correct `metrics`"] : []),
  ];
}
