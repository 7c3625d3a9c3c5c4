/** Gives a survivor's database what it has missed of access: removals of users, new passwords, and authentication. */
import { authBuckets, authRevisionIn } from "../../adapters/etcd/database/auth-data.ts";
import { withBoltFile } from "../../adapters/etcd/database/bolt-file.ts";
import { patchBoltFile } from "../../adapters/etcd/database/bolt-patch.ts";
import { storeState } from "../../adapters/etcd/database/mvcc.ts";
import type { UserChanges } from "../../adapters/pki/user-changes.ts";
import { changesAfter, withChanges } from "./later-users.ts";
import type { NewData, SalvageOrder } from "./order.ts";
import { usersInFile } from "./stored-users.ts";
import { userDifferences } from "./user-differences.ts";

type LaterAccess = Pick<SalvageOrder, "userChanges" | "laterAuth">;

const hasAuth = (database: string): boolean => withBoltFile(database, storeState, { mayBeCut: true }).authEnabled;

const missedChanges = (database: string, changes: UserChanges = new Map()): UserChanges =>
  changesAfter(changes, withBoltFile(database, authRevisionIn, { mayBeCut: true }), "stopped");

/** @param database an outline is enough @throws DamagedDatabase */
export const hasMissedAccess = (database: string, { userChanges, laterAuth }: LaterAccess): boolean =>
  (laterAuth !== undefined && !hasAuth(database)) || missedChanges(database, userChanges).size > 0;

/** @returns what has changed @throws DamagedDatabase */
export async function catchUpUsers(
  database: string,
  order: LaterAccess,
): Promise<Pick<NewData, "userDifferences" | "enabledAuth">> {
  if (!hasMissedAccess(database, order)) return {};
  const { userChanges, laterAuth } = order;
  const stored = usersInFile(database);
  const isEnabled = hasAuth(database);
  if (laterAuth !== undefined && !isEnabled) {
    const { data, unset } = await laterAuth.usersFor(stored);
    patchBoltFile(database, { replaced: authBuckets({ ...data, isEnabled: true }) });
    return { userDifferences: userDifferences(stored, data), enabledAuth: { witness: laterAuth.witness, unset } };
  }
  const missed = missedChanges(database, userChanges);
  const amended = withChanges(stored, missed, new Map());
  const revision = missed
    .values()
    .map((change) => BigInt(change.revision ?? 0))
    .reduce((most, one) => (one > most ? one : most), stored.revision);
  patchBoltFile(database, { replaced: authBuckets({ ...amended, revision: revision + 1n, isEnabled }) });
  return { userDifferences: userDifferences(stored, amended) };
}
