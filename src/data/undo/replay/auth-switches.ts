/** Users, roles and their grants as switches, and the ones that each change turns (server/auth/store.go). */
import type { StoredAuth } from "../../../adapters/etcd/database/stored-auth.ts";
import type { LoggedAuthChange } from "../../../adapters/etcd/wal/key-requests.ts";
import type { Grant } from "../../../cluster-file/grant.ts";
import type { KeyRange } from "../history.ts";

export type Access = "read" | "write";

export const accesses: readonly Access[] = ["read", "write"];

export const enabled = "enabled";
export const userSwitch = (user: string): string => JSON.stringify(["user", user]);
export const roleSwitch = (role: string): string => JSON.stringify(["role", role]);
export const memberSwitch = (user: string, role: string): string => JSON.stringify(["member", user, role]);
export const grantSwitch = (role: string, access: Access, { start, end }: KeyRange): string =>
  JSON.stringify([access, role, start, end]);

/** These two stand for the roles of a deleted user and the grants of a deleted role, which nothing records. */
export const lostRolesSwitch = (user: string): string => JSON.stringify(["lost roles", user]);
export const lostGrantsSwitch = (role: string): string => JSON.stringify(["lost grants", role]);

export const rangeOf = ({ key, end }: Grant): KeyRange => ({ start: key, end });

export interface Turn {
  readonly name: string;
  readonly to: boolean;
  /** etcd may leave the switch as it is, although it applies the change. */
  readonly isUnsure?: boolean;
}

/** This class knows every user, role and range that the database or the WAL names. */
export class AuthNames {
  /** These switches are on in the database. */
  readonly stored: string[] = [];
  readonly #roles: Map<string, Set<string>> = new Map();
  readonly #ranges: Map<string, Map<string, KeyRange>> = new Map();
  readonly #droppedRoles: Set<string> = new Set();

  constructor(auth: StoredAuth, changes: readonly LoggedAuthChange[]) {
    if (auth.enabled) this.stored.push(enabled);
    for (const { name, roles } of auth.users) {
      this.#roles.set(name, new Set(roles));
      this.stored.push(userSwitch(name), ...roles.map((role) => memberSwitch(name, role)));
    }
    for (const { name, grants } of auth.roles) {
      this.stored.push(roleSwitch(name));
      for (const grant of grants) {
        this.#addRange(name, grant);
        for (const access of accesses)
          if (grant.kind.includes(access)) this.stored.push(grantSwitch(name, access, rangeOf(grant)));
      }
    }
    for (const change of changes) {
      if ("user" in change && !this.#roles.has(change.user)) this.#roles.set(change.user, new Set());
      if ("user" in change && "role" in change) this.#roles.get(change.user)?.add(change.role);
      if ("grant" in change) this.#addRange(change.role, change.grant);
      if (change.what === "drop-role") this.#droppedRoles.add(change.role);
    }
  }

  /** @returns the roles that the user may have had at some time */
  rolesOf(user: string): string[] {
    return [...new Set([...(this.#roles.get(user) ?? []), ...this.#droppedRoles])];
  }

  rangesOf(role: string): KeyRange[] {
    return [...(this.#ranges.get(role)?.values() ?? [])];
  }

  turnsOf(change: LoggedAuthChange): Turn[] {
    const off = (name: string): Turn => ({ name, to: false });
    switch (change.what) {
      case "enable":
      case "disable":
        return [{ name: enabled, to: change.what === "enable" }];
      case "set-password":
        return [];
      case "add-user":
        return [{ name: userSwitch(change.user), to: true }];
      case "add-role":
        return [{ name: roleSwitch(change.role), to: true }];
      case "give-role":
      case "take-role":
        return [{ name: memberSwitch(change.user, change.role), to: change.what === "give-role" }];
      case "drop-user": {
        const { user } = change;
        const roles = this.rolesOf(user).map((role) => memberSwitch(user, role));
        return [userSwitch(user), lostRolesSwitch(user), ...roles].map(off);
      }
      case "drop-role": {
        const { role } = change;
        const members = Array.from(this.#roles.keys(), (user) => memberSwitch(user, role));
        const grants = this.rangesOf(role).flatMap((range) => accesses.map((one) => grantSwitch(role, one, range)));
        return [roleSwitch(role), lostGrantsSwitch(role), ...members, ...grants].map(off);
      }
      case "revoke":
        return accesses.map((access) => off(grantSwitch(change.role, access, rangeOf(change.grant))));
      case "grant":
        return this.#turnsOfGrant(change.role, change.grant);
    }
  }

  /** etcd replaces the grant of a range only if that is the first of those that begin with its key. */
  #turnsOfGrant(role: string, grant: Grant): Turn[] {
    const hasRival = this.rangesOf(role).some(({ start, end }) => start === grant.key && end !== grant.end);
    return accesses.map((access) => {
      const to = grant.kind.includes(access);
      return { name: grantSwitch(role, access, rangeOf(grant)), to, isUnsure: hasRival && !to };
    });
  }

  #addRange(role: string, grant: Grant): void {
    const ranges = this.#ranges.get(role) ?? new Map<string, KeyRange>();
    this.#ranges.set(role, ranges.set(JSON.stringify(rangeOf(grant)), rangeOf(grant)));
  }
}
