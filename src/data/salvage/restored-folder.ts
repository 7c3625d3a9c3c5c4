/**
 * Writes the data folder that `etcdutl snapshot restore` would, without any program of etcd. etcdctl 3.4 would leave the
 * old members in the database, where they break a later upgrade to 3.6 (etcd-io/etcd#20967).
 */
import { constants } from "node:fs";
import { copyFile, rename } from "node:fs/promises";
import type { ListedMember, V2Key } from "../../adapters/etcd/cluster.ts";
import { authBuckets, type AuthState } from "../../adapters/etcd/database/auth-data.ts";
import { patchBoltFile } from "../../adapters/etcd/database/bolt-patch.ts";
import { clusterIdOf } from "../../adapters/etcd/identity.ts";
import { v2StoreOf } from "../../adapters/etcd/v2/store-of-keys.ts";
import { snapshotAt } from "../../adapters/etcd/wal/raft-snapshot.ts";
import type { Membership } from "../../adapters/etcd/wal/v2-store.ts";
import type { Transfer } from "../backup/fetch.ts";
import { databaseIn, makeDataFolder, setDatabaseState, writeRaftFiles, type DatabaseState } from "./data-folder.ts";
import { copyWithout } from "./leave-out.ts";

export interface RestoredCluster extends Pick<DatabaseState, "bumpTo" | "puts"> {
  /** The keys that are left out with their history, as `keyText` writes them. */
  readonly leftOut?: ReadonlySet<string>;
  /** It replaces the users and roles of the snapshot. */
  readonly auth?: AuthState | undefined;
  readonly members: readonly ListedMember[];
  /** The Raft index at which the log begins, if that is more than the number of members. */
  readonly index?: bigint | undefined;
  readonly v2Keys: readonly V2Key[] | undefined;
  /** Milliseconds since the epoch, from which the TTLs of `v2Keys` run. */
  readonly now: number;
  /** Only the first directory gets the database, which is the same for all members. */
  readonly hasOneDatabase?: true;
  /** The snapshot itself may become the database, by a rename. It is then not defragmented. */
  readonly takesSnapshot?: boolean;
}

/** Nothing is synced. @param folders by member; they are replaced @throws DamagedDatabase */
export async function writeRestoredFolders(
  snapshot: string,
  cluster: RestoredCluster,
  folders: ReadonlyMap<ListedMember, string>,
  progress?: Transfer["progress"],
): Promise<void> {
  const {
    members,
    index = 0n,
    bumpTo,
    leftOut = new Set(),
    puts,
    auth,
    v2Keys,
    now,
    hasOneDatabase,
    takesSnapshot = false,
  } = cluster;
  const membership: Membership = { members, removed: [], clusterVersion: undefined };
  // At the least, as if each member had been added by one entry, and a snapshot had been taken then.
  const position = { term: 1n, index: index > members.length ? index : BigInt(members.length) };
  const start = snapshotAt(position, membership, v2Keys && v2StoreOf(v2Keys, now));
  const onWritten = (done: number, total: number): void => progress?.(done, total, "writing the database");
  let database: string | undefined;
  for (const [{ id, name }, folder] of folders) {
    await makeDataFolder(folder);
    if (database === undefined) {
      database = databaseIn(folder);
      if (takesSnapshot && leftOut.size === 0) await rename(snapshot, database);
      else await copyWithout(snapshot, database, leftOut, { progress: onWritten });
      // A patch also cuts the snapshot's digest off.
      patchBoltFile(database, { replaced: { cluster: [], ...(auth && authBuckets(auth)) } });
      setDatabaseState(database, { ...start, membership, clearsAlarms: true, bumpTo, puts });
    } else if (hasOneDatabase !== true) {
      progress?.(0, undefined, `copying the database for ${name}`);
      await copyFile(database, databaseIn(folder), constants.COPYFILE_FICLONE);
    }
    await writeRaftFiles(folder, { clusterId: clusterIdOf(start.voters), memberId: id }, start);
  }
}
