/** The export of a key that is meant to open only a prefix, where etcd's roles do not hold. */
import { hasKeptClient } from "../../../adapters/pki/kept-client.js";
import { certificateNameOf } from "../../../cluster-file/clients/every-kind.js";
import type { NeededUser } from "../../../cluster-file/needed-user.js";
import type { Spec } from "../../../cluster-file/spec.js";
import { acceptsWeakRoles, weakRolesRefused, weakRolesWarning } from "../../../engine/observe/weak-roles.js";
import type { World } from "../../../world/world.js";
import type { UsersNow } from "../../up/provide-user.js";
import type { ClientExport } from "./client-request.js";

/**
 * A client that has had this user is always renewed.
 * @returns the warnings for a key that is handed out @throws QuorateError E_WEAK_ROLES
 */
export async function checkLimitedKey(
  spec: Spec,
  { ledger }: Pick<World, "ledger">,
  { client }: ClientExport,
  { name, prefix }: NeededUser,
  { isFormed, live, weakRoles }: UsersNow,
): Promise<string[]> {
  const hasRoles = spec.auth?.enabled === true || live?.enabled === true;
  const isLimited = prefix !== undefined && spec.auth?.users[name]?.roles.includes("root") !== true;
  if (weakRoles === undefined || !hasRoles || !isLimited) return [];
  const earlier = (await ledger.exports()).filter((one) => one.client === client);
  const isKnown =
    earlier.some(({ given }) => given === undefined || given.user.name === name) ||
    (earlier.length === 0 && (await hasKeptClient(spec, certificateNameOf(client))));
  if (!isKnown && !acceptsWeakRoles(spec)) throw weakRolesRefused(spec, weakRoles, isFormed, `the key for ${client}`);
  return [weakRolesWarning(weakRoles)];
}
