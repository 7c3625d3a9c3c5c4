/** Reads the member list from the data folder of a member that does not answer. Changes nothing. */
import { join } from "node:path";
import type { MemberList } from "../../../cluster-file/member-list.ts";
import type { ListedMember } from "../../../adapters/etcd/cluster.ts";
import { inWorkFolder } from "../../../base/files/work-folder.ts";
import type { MemberFiles } from "../../../data/salvage/member-files.ts";
import { beginsWithRestore, mayHaveWrites } from "../../../engine/copies/copy.ts";
import { raftMembers } from "../../../engine/recovery/raft-members.ts";
import { newestSnapshot } from "../../../engine/recovery/read-files.ts";
import { storeIn } from "../../../engine/recovery/read-store.ts";

export interface ListOnDisk extends Pick<MemberList, "hasKeys" | "term" | "isRestored"> {
  readonly members: readonly ListedMember[];
  /** Index of the Raft entry at which the list holds. */
  readonly index: bigint;
}

/**
 * The database is copied to this machine only if the snapshot and the log do not have the whole list.
 * @returns undefined when the files are too damaged
 * @throws QuorateError E_HOST_*, E_SNAPSHOT
 */
export async function readListOnDisk(files: MemberFiles): Promise<ListOnDisk | undefined> {
  const [log, sizes] = await Promise.all([files.readLog(), files.list()]);
  const snapshot = await newestSnapshot(files, sizes, log);
  const members = raftMembers(snapshot, log, [], log.commit);
  const ofLog = { term: Number(log.lastTerm), isRestored: beginsWithRestore(log) };
  const hasAllChanges = log.firstIndex <= (snapshot?.index ?? 0n) + 1n && log.damage?.torn !== false;
  if (hasAllChanges && isComplete(members))
    return { members, index: log.commit, ...ofLog, hasKeys: mayHaveWrites(log) };
  if ((sizes.get("db") ?? 0) === 0) return undefined;
  return inWorkFolder(async (folder) => {
    await files.copy("db", join(folder, "db"));
    const { store } = storeIn(join(folder, "db"));
    if (store === undefined) return undefined;
    const stored = raftMembers(snapshot, log, store.members, store.consistentIndex);
    return isComplete(stored)
      ? { members: stored, index: store.consistentIndex, ...ofLog, hasKeys: store.revision > 1n }
      : undefined;
  });
}

const isComplete = (members: readonly ListedMember[]): boolean =>
  members.length > 0 && members.every(({ peerUrls }) => peerUrls.length > 0);
