/** Writes the data folder that `etcdutl snapshot restore` would, without any program of etcd. */
import { constants } from "node:fs";
import { copyFile, rename, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { ListedMember, V2Key } from "../../adapters/etcd/cluster.js";
import { patchBoltFile } from "../../adapters/etcd/database/bolt-patch.js";
import { clusterIdOf } from "../../adapters/etcd/identity.js";
import { raftSnapshotWith } from "../../adapters/etcd/v2/raft-snapshot.js";
import { emptyV2Store, v2StoreJson, withMembership, type Membership } from "../../adapters/etcd/wal/v2-store.js";
import type { Transfer } from "../backup/fetch.js";
import { writeCleanDatabase, type DatabaseEdits } from "../backup/restore-edits.js";
import { databaseIn, makeDataFolder, partOf, setDatabaseState, writeRaftFiles } from "./data-folder.js";

export interface RestoredCluster extends DatabaseEdits {
  readonly members: readonly ListedMember[];
  readonly token: string;
  /** Only for members with one peer URL each. */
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
  { members, token, bumpTo, leftOut, puts = [], v2Keys, now, hasOneDatabase, takesSnapshot = false }: RestoredCluster,
  folders: ReadonlyMap<ListedMember, string>,
  progress?: Transfer["progress"],
): Promise<void> {
  const membership: Membership = { members, removed: [], clusterVersion: undefined };
  const voters = members.map(({ id }) => id);
  // As if each member had been added by one entry, and a snapshot had been taken then.
  const position = { term: 1n, index: BigInt(members.length) };
  const v2Store = v2StoreJson(withMembership(emptyV2Store, membership));
  const peerUrls = members.map((member) => member.peerUrls);
  const withV2Keys = v2Keys && raftSnapshotWith(v2Keys, { peerUrls, token }, now);
  let database: string | undefined;
  for (const [{ id, name }, folder] of folders) {
    await makeDataFolder(folder);
    if (database === undefined) {
      database = databaseIn(folder);
      const isTaken = takesSnapshot && (leftOut?.size ?? 0) === 0 && puts.length === 0;
      if (isTaken) await takeAsDatabase(snapshot, database);
      else await writeCleanDatabase(snapshot, database, { bumpTo, leftOut, puts }, progress);
      setDatabaseState(database, { ...position, membership, ...(isTaken && { bumpTo }) });
    } else if (hasOneDatabase !== true) {
      progress?.(0, undefined, `copying the database for ${name}`);
      await copyFile(database, databaseIn(folder), constants.COPYFILE_FICLONE);
    }
    const identity = { clusterId: clusterIdOf(voters), memberId: id };
    await writeRaftFiles(folder, identity, { ...position, voters, learners: [], v2Store });
    if (withV2Keys !== undefined) await writeFile(join(partOf(folder, "snap"), withV2Keys.name), withV2Keys.bytes);
  }
}

/** The patch also cuts the snapshot's digest off. */
async function takeAsDatabase(snapshot: string, database: string): Promise<void> {
  await rename(snapshot, database);
  patchBoltFile(database, { replaced: { cluster: [], alarm: [] } });
}
