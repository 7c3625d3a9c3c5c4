/** The data of a new member, as if the leader had just sent it a snapshot. So it knows the others by their listed URLs. */
import type { Member } from "../../adapters/etcd/cluster.ts";
import { withBoltFile } from "../../adapters/etcd/database/bolt-file.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { inWorkFolder } from "../../base/files/work-folder.ts";
import { databaseIn, makeDataFolder, setAppliedIndex, writeRaftFiles } from "./data-folder.ts";
import { contentOf } from "./gather.ts";
import type { Joining, SalvagedFile } from "./order.ts";
import { filesOf } from "./salvage.ts";
import { saveDatabase } from "./served-database.ts";
import { snapshotAt } from "../../adapters/etcd/wal/raft-snapshot.ts";

const deadlineMs = 10_000;

/** See `World.withJoiningData`. */
export const withJoiningData = (
  source: Member,
  joining: Joining,
  use: (files: readonly SalvagedFile[]) => Promise<void>,
): Promise<void> =>
  inWorkFolder(async (folder) => {
    const data = `${folder}/data`;
    await makeDataFolder(data);
    const database = databaseIn(data);
    const { consistentIndex: index, term, clusterVersion, removed } = await saveWithPosition(source, database);
    const { listed: members } = joining;
    const stored = withBoltFile(database, (file) => Array.from(file.entries("members"), ({ key }) => key.toString()));
    if (members.some(({ id }) => !stored.includes(id)))
      throw new QuorateError("E_CHANGED", "the snapshot for the new member does not have the present member list");
    await writeRaftFiles(data, joining, snapshotAt({ index, term }, { members, removed, clusterVersion }));
    await use(await filesOf(data, true));
  });

/**
 * etcd 3.4 stores no term, and only the index of its last change of a key. After a linearizable read, the last applied
 * entry is of the present term, and a later snapshot includes it.
 */
async function saveWithPosition(source: Member, to: string): Promise<ReturnType<typeof contentOf> & { term: bigint }> {
  const { raftTerm } = await source.status(deadlineMs);
  await source.proveQuorum(deadlineMs);
  const { raftAppliedIndex } = await source.status(deadlineMs);
  await saveDatabase(source, to);
  const content = contentOf(to);
  if (content.term !== undefined) return { ...content, term: content.term };
  if ((await source.status(deadlineMs)).raftTerm !== raftTerm)
    throw new QuorateError("E_CHANGED", "the leader has changed during the snapshot for the new member");
  const consistentIndex = content.consistentIndex > raftAppliedIndex ? content.consistentIndex : raftAppliedIndex;
  setAppliedIndex(to, consistentIndex);
  return { ...content, consistentIndex, term: raftTerm };
}
