/** Amends the users of a database with those changes by quorate that it lacks. Pure. */
import type { AuthData } from "../../adapters/etcd/database/auth-values.ts";
import type { User } from "../../adapters/etcd/proto/auth.ts";
import type { UserChange, UserChanges } from "../../adapters/pki/user-changes.ts";
import { withoutUsers } from "./file-users.ts";

/** When the users were read, for a change whose auth revision is unknown. stopped: from a member that has stopped. */
export type UsersAge = "now" | "stopped" | { readonly at: number };

/** Only those of users that quorate has created. @param revision the auth revision of the database */
export function changesAfter(changes: UserChanges, revision: bigint, age: UsersAge): UserChanges {
  function isLater({ at, isRemoved = false, isPending, revision: own = "0" }: UserChange): boolean {
    if (BigInt(own) > revision) return true;
    if (isPending !== true || age === "now") return false;
    // In doubt, a removed user stays out, and a password stays as it is.
    return age === "stopped" || at === 0 ? isRemoved : at > age.at;
  }
  return new Map([...changes].filter(([, change]) => change.isCreated === true && isLater(change)));
}

export const isGone = ({ isRemoved, isUnconfirmed }: UserChange): boolean =>
  isRemoved === true || isUnconfirmed === true;

/** The users whose password in the database was replaced by one of which the records have no hash. */
export const lackingHashes = ({ users }: AuthData, later: UserChanges): string[] =>
  [...later]
    .filter(([, change]) => !isGone(change) && change.hash === undefined && change.passwordAt !== undefined)
    .flatMap(([name]) => ((users.get(name)?.password.length ?? 0) > 0 ? name : []));

/** No user is added. @param hashes for `lackingHashes`; without one, no password fits */
export function withChanges(base: AuthData, later: UserChanges, hashes: ReadonlyMap<string, Uint8Array>): AuthData {
  // etcd cannot be without root.
  const removed = [...later].flatMap(([name, change]) => (isGone(change) && name !== "root" ? name : []));
  const kept = withoutUsers(base, removed);
  const lacking = lackingHashes(base, later);
  const users = Array.from(kept.users, ([name, user]): [string, User] => {
    if (lacking.includes(name)) return [name, { ...user, password: hashes.get(name) ?? Buffer.of() }];
    const { hash } = later.get(name) ?? {};
    if (hash === undefined || hash === Buffer.from(user.password).toString("base64")) return [name, user];
    return [name, { ...user, password: Buffer.from(hash, "base64"), options: { noPassword: hash === "" } }];
  });
  return { ...kept, users: new Map(users) };
}
