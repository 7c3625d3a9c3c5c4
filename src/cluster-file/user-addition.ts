/** The user and the role that quorate adds to the cluster file for a client, as values. */
import { isDeepStrictEqual } from "node:util";
import type { AuthSpec, LiveUsers } from "./auth-spec.ts";
import { clientKinds } from "./clients/every-kind.ts";
import { grantText, prefixGrant } from "./grant.ts";
import { missingLines, type NeededUser } from "./needed-user.ts";
import type { Spec } from "./spec.ts";

export interface UserAddition {
  readonly name: string;
  /** The roles that the user gets besides those that it has. */
  readonly roles: readonly string[];
  /** The grants of those roles that the file does not have yet. */
  readonly newRoles: Readonly<Record<string, readonly string[]>>;
  /** Counts only for a user that the file does not have yet. */
  readonly hasPassword: boolean;
}

export interface WantedRights {
  readonly name: string;
  /** The name for a new role. */
  readonly role: string;
  /** Roles that exist. */
  readonly roles: readonly string[];
  /** Texts as `grantText` writes them. */
  readonly grants: readonly string[];
  readonly hasPassword: boolean;
}

/** A `Spec` with the section `auth`. */
export type WithUsers = Pick<Spec, "members"> & { readonly auth: AuthSpec };

/**
 * A user that exists gains nothing by a client's export, since others may hold its name. The exception is flannel's own
 * user, which follows flannel to another prefix.
 * @param live undefined when etcd could not be asked
 * @returns undefined when the user fits already, or only the operator may make it fit
 */
export function additionForClient(spec: WithUsers, needed: NeededUser, live?: LiveUsers): UserAddition | undefined {
  const { name, role, prefix, needsPassword } = needed;
  if (missingLines(spec.auth, needed).length === 0) return undefined;
  const isFlannelsOwn = role === "flannel" && name === clientKinds.flannel.user;
  if (Object.hasOwn(spec.auth.users, name) && !isFlannelsOwn) return undefined;
  const rights =
    prefix === undefined ? { roles: ["root"], grants: [] } : { roles: [], grants: [grantText(prefixGrant(prefix))] };
  const addition = additionFor(spec.auth, { name, role, ...rights, hasPassword: needsPassword }, live);
  return obstacleTo(spec, addition, live) === undefined ? addition : undefined;
}

/** A role that exists is never widened, since other users may have it. */
export function additionFor(auth: AuthSpec, wanted: WantedRights, live?: LiveUsers): UserAddition {
  const { name, hasPassword } = wanted;
  const grants = [...new Set(wanted.grants)].sort();
  if (grants.length === 0) return { name, roles: wanted.roles, newRoles: {}, hasPassword };
  const held = Object.hasOwn(auth.users, name) ? (auth.users[name]?.roles ?? []) : [];
  const same = held.find((role) => isDeepStrictEqual(auth.roles[role], grants));
  if (same !== undefined) return { name, roles: [...wanted.roles, same], newRoles: {}, hasPassword };
  const isTaken = (role: string): boolean =>
    Object.hasOwn(auth.roles, role) ||
    (live !== undefined && Object.hasOwn(live.roles, role) && !isDeepStrictEqual(live.roles[role], grants));
  let role = wanted.role;
  for (let index = 2; isTaken(role); index += 1) role = `${wanted.role}-${index}`;
  return { name, roles: [...wanted.roles, role], newRoles: { [role]: grants }, hasPassword };
}

/** @returns why quorate must not add this, as a clause */
export function obstacleTo({ auth, members }: WithUsers, addition: UserAddition, live?: LiveUsers): string | undefined {
  const { name, roles } = addition;
  if (members.some((member) => member.name === name))
    return `the member ${name} has that name in its certificate, and would get these rights too`;
  if (live === undefined || Object.hasOwn(auth.users, name) || !Object.hasOwn(live.users, name)) return undefined;
  if (isDeepStrictEqual(live.users[name]?.toSorted(), roles.toSorted())) return undefined;
  return `etcd has a user ${name} that the cluster file does not name, and it would lose its present roles`;
}

export function withAddition(auth: AuthSpec, { name, roles, newRoles, hasPassword }: UserAddition): AuthSpec {
  const present = Object.hasOwn(auth.users, name) ? auth.users[name] : undefined;
  const user = present ?? { roles: [], password: hasPassword ? ({ kind: "generated" } as const) : undefined };
  return {
    ...auth,
    roles: { ...auth.roles, ...newRoles },
    users: { ...auth.users, [name]: { ...user, roles: [...new Set([...user.roles, ...roles])].sort() } },
  };
}
