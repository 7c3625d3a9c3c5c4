/** The export of a key that is meant to open only a prefix, where etcd's roles do not hold. */
import { hasKeptClient } from "../../../adapters/pki/kept-client.ts";
import { certificateNameOf } from "../../../cluster-file/clients/every-kind.ts";
import type { NeededUser } from "../../../cluster-file/needed-user.ts";
import type { Spec } from "../../../cluster-file/spec.ts";
import { acceptsWeakRoles, weakRolesRefused, weakRolesWarning } from "../../../engine/observe/weak-roles.ts";
import type { World } from "../../../world/world.ts";
import type { UsersNow } from "../../up/provide-user.ts";
import type { ClientExport } from "./client-request.ts";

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
