/** Ports of an adopted member that a cluster file cannot describe, and that quorate's unit therefore closes. */
import type { MemberSpec } from "../../../cluster-file/spec.ts";
import { flagsOfEtcd } from "../../observe/drift.ts";
import type { Flags } from "../../observe/flags.ts";
import { reachableHost } from "../../observe/observation.ts";
import { kindOf } from "../../steps/kinds.ts";
import type { HazardContext } from "../hazards.ts";
import type { Plan, Problem } from "../plan.ts";

/** A warning for each member whose unit the plan replaces, whatever its goal. */
export const closedPortHazards = ({ spec, observation }: HazardContext, plan: Plan): Problem[] =>
  spec.members.flatMap((member): Problem[] => {
    const { running, next } = reachableHost(observation, member.name)?.foreignStart ?? {};
    const closed = closedUrls(member, flagsOfEtcd(running ?? next) ?? {});
    if (closed.length === 0 || !writesUnit(plan, member)) return [];
    return [
      {
        code: "E_CLIENTS_REFUSED",
        member: member.name,
        message: `with quorate's unit, ${member.name} no longer listens at ${closed.join(", ")}`,
        severity: "warn",
        next: `move the clients that connect there to ${member.client.url} first`,
      },
    ];
  });

/** Client URLs on other ports than the member's, and sockets in the file system. */
const closedUrls = (member: MemberSpec, flags: Flags): string[] =>
  ["listen-client-urls", "listen-client-http-urls"]
    .flatMap((name) => flags[name]?.value.split(",") ?? [])
    .map((url) => url.trim())
    .filter((url) => url.startsWith("unix") || !url.replace(/\/$/, "").endsWith(`:${member.client.port}`));

const writesUnit = ({ stages }: Plan, { name, paths }: MemberSpec): boolean =>
  stages
    .flatMap(({ steps }) => steps)
    .some(
      (step) =>
        step.member === name &&
        kindOf(step)
          .writes?.(step)
          .some(({ path }) => path === paths.unit),
    );
