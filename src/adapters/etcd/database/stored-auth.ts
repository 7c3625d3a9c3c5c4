/** The buckets `auth`, `authUsers` and `authRoles` (server/storage/schema/auth.go). */
import type { Grant } from "../../../cluster-file/grant.js";
import { grantOf } from "../member-auth.js";
import { Role, User } from "../proto/auth.js";
import type { BoltFile } from "./bolt-file.js";

export interface StoredAuth {
  readonly enabled: boolean;
  readonly users: { readonly name: string; readonly roles: readonly string[] }[];
  readonly roles: { readonly name: string; readonly grants: readonly Grant[] }[];
}

/** Users and roles in the order of their names, without passwords. @throws RangeError for a damaged file */
export function authIn(file: Pick<BoltFile, "entries">): StoredAuth {
  return {
    enabled: [...file.entries("auth")].some(({ key, value }) => key.toString() === "authEnabled" && value[0] === 1),
    users: Array.from(file.entries("authUsers"), ({ key, value }) => ({
      name: key.toString(),
      roles: User.decode(value).roles.toSorted(),
    })),
    roles: Array.from(file.entries("authRoles"), ({ key, value }) => ({
      name: key.toString(),
      grants: Role.decode(value).keyPermission.map((permission) => grantOf(permission)),
    })),
  };
}
