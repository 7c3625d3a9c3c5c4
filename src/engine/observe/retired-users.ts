/** The users that quorate has created, and that the cluster file no longer names. */
import type { AuthSpec } from "../../cluster-file/auth-spec.ts";
import type { World } from "../../world/world.ts";

export interface RetiredUser {
  readonly user: string;
  /** quorate has removed it. If etcd has that name now, somebody else has created it. */
  readonly isRemoved: boolean;
}

/** The user of an exported client is left out, so that a file from before the export cuts no client off. */
export async function retiredUsers(
  { users }: AuthSpec,
  { passwords, ledger }: Pick<World, "passwords" | "ledger">,
): Promise<RetiredUser[]> {
  const unnamed = (await passwords.created()).filter(({ user }) => !Object.hasOwn(users, user));
  if (unnamed.length === 0) return [];
  const exports = (await ledger.exports()).filter(({ isForgotten }) => isForgotten !== true);
  return unnamed.filter(({ user }) => !exports.some(({ given }) => given?.user.name === user));
}
