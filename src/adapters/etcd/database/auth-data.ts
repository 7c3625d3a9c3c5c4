/** Users with their password hashes, and roles, as they move from one database to another. */
import { Role, User } from "../proto/auth.ts";
import type { AuthData } from "./auth-values.ts";
import type { BoltFile } from "./bolt-file.ts";
import { decoded } from "./bolt-tree.ts";
import type { Pair } from "./bolt-writer.ts";
import { sortedByKey } from "./snapshot-writer.ts";

export const userBuckets: readonly string[] = ["authUsers", "authRoles"];

/** @throws RangeError for a damaged file */
export function authRevisionIn(file: Pick<BoltFile, "entries">): bigint {
  const revision = [...file.entries("auth")].find(({ key }) => key.toString() === "authRevision");
  return revision?.value.readBigUInt64BE() ?? 0n;
}

/** @throws RangeError for a damaged file */
export function authDataIn(file: Pick<BoltFile, "entries">): AuthData {
  const byName = <T>(bucket: string, decode: (value: Uint8Array) => T): Map<string, T> =>
    new Map(
      Array.from(file.entries(bucket), (entry) => [
        entry.key.toString(),
        decoded(entry, `an entry of ${bucket}`, (value) => decode(Buffer.from(value))),
      ]),
    );
  return {
    revision: authRevisionIn(file),
    users: byName("authUsers", (value) => User.decode(value)),
    roles: byName("authRoles", (value) => Role.decode(value)),
  };
}

export interface AuthState extends AuthData {
  readonly isEnabled: boolean;
}

export function authBuckets({ isEnabled, revision, users, roles }: AuthState): Record<string, Pair[]> {
  const pair = (key: string, value: Uint8Array): Pair => ({ key: Buffer.from(key), value: Buffer.from(value) });
  const number = Buffer.alloc(8);
  number.writeBigUInt64BE(revision);
  return {
    auth: [pair("authEnabled", Uint8Array.of(Number(isEnabled))), pair("authRevision", number)],
    authUsers: sortedByKey(Array.from(users, ([name, user]) => pair(name, User.encode(user).finish()))),
    authRoles: sortedByKey(Array.from(roles, ([name, role]) => pair(name, Role.encode(role).finish()))),
  };
}
