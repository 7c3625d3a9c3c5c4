/** Without TLS and authentication, etcd answers HTTP only for the hosts of `host-whitelist` (server/embed/serve.go). */
import type { HazardCheck } from "../hazards.ts";
import { refuse, type Problem } from "../plan.ts";
import { isBehind } from "../rules/roll.ts";

/** A rolling restart reads from each member's metrics whether it is connected. */
export const hostWhitelistHazards: HazardCheck = ({ spec, request, facts }): Problem[] => {
  const allowed = spec.etcd.settings["host-whitelist"]?.split(",") ?? ["*"];
  if (allowed.includes("*") || spec.tls !== undefined || spec.auth?.enabled === true) return [];
  const missing = spec.members
    .filter((member) => facts.members[member.name]?.process === "up" && isBehind(request, facts, member))
    .map(({ client }) => client.address)
    .filter((address) => !allowed.includes(address));
  if (missing.length === 0 || spec.members.length === 1) return [];
  const addresses = [...new Set(missing)].join(", ");
  const message = `\`host-whitelist\` lacks ${addresses}, so quorate could not read whether a restarted member is connected`;
  return [refuse("E_CUT_OFF", undefined, message, `add ${addresses} to \`host-whitelist\``)];
};
