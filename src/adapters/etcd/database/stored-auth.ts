/** The buckets `auth`, `authUsers` and `authRoles` (server/storage/schema/auth.go). */
import type { Grant } from "../../../cluster-file/grant.ts";
import { grantOf } from "../member-auth.ts";
import { Role, User } from "../proto/auth.ts";
import type { BoltFile } from "./bolt-file.ts";
import { decoded } from "./bolt-tree.ts";

export interface StoredAuth {
  readonly enabled: boolean;
  readonly users: { readonly name: string; readonly roles: readonly string[] }[];
  readonly roles: { readonly name: string; readonly grants: readonly Grant[] }[];
}

/** Users and roles in the order of their names, without passwords. @throws RangeError for a damaged file */
export function authIn(file: Pick<BoltFile, "entries">): StoredAuth {
  return {
    enabled: [...file.entries("auth")].some(({ key, value }) => key.toString() === "authEnabled" && value[0] === 1),
    users: Array.from(file.entries("authUsers"), (entry) => ({
      name: entry.key.toString(),
      roles: decoded(entry, "a user", (value) => User.decode(value).roles.toSorted()),
    })),
    roles: Array.from(file.entries("authRoles"), (entry) => ({
      name: entry.key.toString(),
      grants: decoded(entry, "a role", (value) => Role.decode(value).keyPermission.map((one) => grantOf(one))),
    })),
  };
}
