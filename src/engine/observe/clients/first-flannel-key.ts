/** flannel's key goes to every node, so the first one is not handed out while it would open all keys. */
import type { HostSite } from "../../../world/upkeep-world.ts";
import { readLiveUsers } from "../auth.ts";
import { keysGiveAccess } from "../full-access.ts";
import type { ClientsObservation } from "./client-observation.ts";

/** A flannel that has had a key is always renewed. With `auth.enabled`, the same run turns authentication on. */
export async function wouldOpenAllKeys(
  { spec, world }: HostSite,
  { hosts, records }: Pick<ClientsObservation, "hosts" | "records">,
): Promise<boolean> {
  const listed = spec.clients?.filter(({ kind, acceptsFullAccess }) => kind === "flannel" && !acceptsFullAccess) ?? [];
  if (listed.length === 0 || !keysGiveAccess(spec) || spec.auth?.enabled === true) return false;
  const hasKey = listed.some(({ name, user }) => {
    const seen = hosts[name];
    if (seen === undefined || seen.state === "unknown") return records[name]?.certificate?.user === user;
    return seen.delivered.certificate !== undefined;
  });
  if (hasKey || (await world.ledger.exports()).some(({ client }) => client === "flannel")) return false;
  // Without the section, somebody may have enabled authentication by hand.
  if (spec.auth !== undefined || (await world.ledger.formed()) === undefined) return true;
  return (await readLiveUsers(spec, world))?.enabled !== true;
}
