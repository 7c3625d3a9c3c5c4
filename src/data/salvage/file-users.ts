/** Puts the users and roles of the cluster file over those of a database. Pure. */
import type { AuthData } from "../../adapters/etcd/database/auth-values.ts";
import { permissionOf } from "../../adapters/etcd/member-auth.ts";
import type { Role, User } from "../../adapters/etcd/proto/auth.ts";
import type { AuthSpec } from "../../cluster-file/auth-spec.ts";
import { parseGrant } from "../../cluster-file/grant.ts";

/** A user that `base` has keeps its way to log in. @param hashes of the passwords of the other users */
export function withFileUsers(base: AuthData, file: AuthSpec, hashes: ReadonlyMap<string, Uint8Array>): AuthData {
  const roles = Object.entries(file.roles).map(([name, grants]): [string, Role] => {
    const permissions = grants.flatMap((text) => parseGrant(text) ?? []).map((grant) => permissionOf(grant));
    const keyPermission = permissions.sort((one, other) => Buffer.compare(one.key, other.key));
    return [name, { name: Buffer.from(name), keyPermission }];
  });
  const users = Object.entries(file.users).map(([name, user]): [string, User] => {
    const hash = hashes.get(name);
    const made = {
      name: Buffer.from(name),
      password: hash ?? Buffer.of(),
      options: { noPassword: hash === undefined },
    };
    // etcd looks for a role by bisection.
    const sorted = user.roles.toSorted((one, other) => Buffer.compare(Buffer.from(one), Buffer.from(other)));
    return [name, { ...(base.users.get(name) ?? made), roles: sorted }];
  });
  return {
    revision: base.revision,
    roles: new Map([...(file.exclusive ? [] : base.roles), ...roles]),
    users: new Map([...(file.exclusive ? [] : base.users), ...users]),
  };
}

/** Without these users, and without the roles that only they have. */
export function withoutUsers(base: AuthData, names: readonly string[]): AuthData {
  const users = new Map([...base.users].filter(([name]) => !names.includes(name)));
  const heldIn = (all: AuthData["users"], role: string): boolean =>
    [...all.values()].some(({ roles }) => roles.includes(role));
  const roles = [...base.roles].filter(([role]) => heldIn(users, role) || !heldIn(base.users, role));
  return { ...base, users, roles: new Map(roles) };
}
