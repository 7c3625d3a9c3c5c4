/** The latest known users of a restore or a recovery, with the later changes in the records and the cluster file. */
import type { AuthData } from "../../adapters/etcd/database/auth-values.ts";
import type { UserChanges } from "../../adapters/pki/user-changes.ts";
import type { AuthSpec } from "../../cluster-file/auth-spec.ts";
import { withFileUsers } from "./file-users.ts";
import { changesAfter, isGone, lackingHashes, withChanges, type UsersAge } from "./later-users.ts";
import type { Amended } from "./order.ts";

interface LatestUsers {
  readonly data: AuthData;
  readonly isEnabled: boolean;
}

export interface Amending {
  /** Those of the old data. */
  readonly stored: AuthData;
  /** The old data has no authentication, and gets it. */
  readonly isSwitchedOn: boolean;
  /** Those of a member, if it has later ones. */
  readonly latest: LatestUsers | undefined;
  /** Of `latest`, or else of `stored`. */
  readonly age: UsersAge;
  readonly changes: UserChanges;
  readonly file: AuthSpec | undefined;
  /** @returns by user; none where the present password cannot be read */
  hashesOf(users: readonly string[]): Promise<ReadonlyMap<string, Uint8Array>>;
}

/** @throws the errors of `hashesOf` */
export async function amendedUsers(amending: Amending): Promise<Amended> {
  const { latest, changes, age } = amending;
  const base = latest?.data ?? baseOf(amending);
  // Without its users, the data's auth revision dates nothing.
  const later = changesAfter(changes, base.users.size === 0 ? 0n : base.revision, age);
  const file = amending.file?.enabled === true ? partOfFile(amending.file, later, latest) : undefined;
  const added = Object.entries(file?.users ?? {}).flatMap(([name, { password }]) =>
    password === undefined || base.users.has(name) ? [] : name,
  );
  const recorded = new Map(added.flatMap((name) => hashEntry(name, later.get(name)?.hash)));
  const wanted = [...lackingHashes(base, later), ...added.filter((name) => !recorded.has(name))];
  const made = await amending.hashesOf(wanted);
  const unset = wanted.filter((name) => !made.has(name));
  const data = withChanges(base, later, made);
  // No password fits an empty hash. A user without any password could never get one.
  const hashes = new Map([...recorded, ...made, ...unset.map((name): [string, Uint8Array] => [name, Buffer.of()])]);
  return { data: file === undefined ? data : withFileUsers(data, file, hashes), unset };
}

/** Users that the data has without authentication were never in force, or may have been removed since. */
const baseOf = ({ stored, isSwitchedOn, file }: Amending): AuthData =>
  isSwitchedOn && file !== undefined ? { revision: stored.revision, users: new Map(), roles: new Map() } : stored;

const hashEntry = (name: string, hash: string | undefined): [string, Uint8Array][] =>
  hash === undefined || hash === "" ? [] : [[name, Buffer.from(hash, "base64")]];

/** The file is later than old data. Beside a member that has had authentication on, it only describes later users. */
function partOfFile(file: AuthSpec, later: UserChanges, latest: LatestUsers | undefined): AuthSpec {
  const isWhole = latest?.isEnabled !== true;
  const users = Object.entries(file.users).filter(([name]) => {
    const change = later.get(name);
    return change === undefined ? isWhole : !isGone(change) && (isWhole || !latest.data.users.has(name));
  });
  if (isWhole) return { ...file, users: Object.fromEntries(users) };
  const isLacking = (role: string): boolean =>
    !latest.data.roles.has(role) && users.some(([, { roles }]) => roles.includes(role));
  const roles = Object.entries(file.roles).filter(([role]) => isLacking(role));
  return { ...file, exclusive: false, users: Object.fromEntries(users), roles: Object.fromEntries(roles) };
}
