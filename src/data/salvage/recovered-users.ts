/** Gives a survivor's database the removals of users and the new passwords that it has missed. */
import { authBuckets, authRevisionIn } from "../../adapters/etcd/database/auth-data.js";
import { withBoltFile } from "../../adapters/etcd/database/bolt-file.js";
import { patchBoltFile } from "../../adapters/etcd/database/bolt-patch.js";
import { storeState } from "../../adapters/etcd/database/mvcc.js";
import type { UserChanges } from "../../adapters/pki/user-changes.js";
import { changesAfter, withChanges } from "./later-users.js";
import { usersInFile } from "./stored-users.js";
import { userDifferences, type UserDifference } from "./user-differences.js";

/** @param database an outline is enough @throws DamagedDatabase */
export const missedChanges = (database: string, changes: UserChanges = new Map()): UserChanges =>
  changesAfter(changes, withBoltFile(database, authRevisionIn, { mayBeCut: true }), "stopped");

/** @returns what has changed @throws DamagedDatabase */
export function catchUpUsers(database: string, changes: UserChanges | undefined): UserDifference[] {
  const missed = missedChanges(database, changes);
  if (missed.size === 0) return [];
  const stored = usersInFile(database);
  const amended = withChanges(stored, missed, new Map());
  const revision = missed
    .values()
    .map((change) => BigInt(change.revision ?? 0))
    .reduce((most, one) => (one > most ? one : most), stored.revision);
  const { authEnabled: isEnabled } = withBoltFile(database, storeState, { mayBeCut: true });
  patchBoltFile(database, { replaced: authBuckets({ ...amended, revision: revision + 1n, isEnabled }) });
  return userDifferences(stored, amended);
}
