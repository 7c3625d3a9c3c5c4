/** A new cluster does not begin with more access than its operator has chosen. One that exists is left as it is. */
import { keysGiveAccess } from "../../observe/full-access.ts";
import type { HazardCheck, HazardContext } from "../hazards.ts";
import { refuse, type Problem } from "../plan.ts";

export const foundingHazards: HazardCheck = (context) =>
  isUntouched(context) ? [...sharedCa(context), ...membersWithRoles(context)] : [];

/** A host that does not answer may have a trace of the cluster, but a quorum of hosts without one founds it anew. */
const isUntouched = ({ facts }: HazardContext): boolean =>
  facts.formed === "no" &&
  Object.values(facts.members).every(
    ({ reachable, unit, data }) => reachable !== "yes" || (unit === "absent" && data === "absent"),
  );

function sharedCa({ spec }: HazardContext): Problem[] {
  if (spec.tls?.ca.kind !== "given" || spec.auth !== undefined || !keysGiveAccess(spec)) return [];
  const message =
    "the cluster file names your own CA and has no `auth`, so every client certificate of that CA, such as a kubelet's, could read and write all keys";
  const next =
    "write `auth: { enabled: true }` into the cluster file, so that only its users have rights; or accept that access with `auth: { enabled: false }`";
  return [refuse("E_FULL_ACCESS", undefined, message, next)];
}

/** Supplied certificates have other names, and quorate may have to use one of them as its own. */
function membersWithRoles({ spec: { auth, tls, members } }: HazardContext): Problem[] {
  if (auth?.enabled !== true || tls?.supplied !== undefined) return [];
  return members
    .filter(({ name }) => (auth.users[name]?.roles ?? []).length > 0)
    .map(({ name }) => {
      const message = `the certificate of ${name} has the name of the user ${name}, and would get its rights`;
      return refuse("E_FULL_ACCESS", name, message, "give the member another name");
    });
}
