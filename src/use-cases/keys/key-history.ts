/** The changes of one key up to the present: those in the backups and the archive, and then those that etcd still has. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { EtcdError, type Member } from "../../adapters/etcd/cluster.js";
import { inWorkFolder } from "../../base/files/work-folder.js";
import type { Connection } from "../../cluster-file/connection.js";
import { archivedHistory } from "../../data/archive/key-history.js";
import { readCatalogue } from "../../data/backup/catalogue.js";
import { chooseBackup } from "../../data/backup/choose.js";
import { asFailure } from "../../data/backup/failure.js";
import type { Transfer } from "../../data/backup/fetch.js";
import { demandScratchRoom } from "../../data/backup/scratch-room.js";
import { identityInManifest } from "../../data/backup/succession.js";
import type { HistoryEntry } from "../../data/keys/history-entry.js";
import { historyOfDatabase } from "../../data/keys/key-history.js";
import { evidenceOf } from "../../data/lineage/collect.js";
import { compareLineage, reasonText } from "../../data/lineage/compare.js";
import { identityInStatus } from "../../data/lineage/identity.js";
import { withSavedHistory } from "../../data/undo/snapshot-history.js";
import type { ConnectedWorld } from "../../world/world.js";
import { currentMember } from "./cluster-keys.js";
import { readHistoryOf } from "./save-history.js";

export interface HistoryRequest extends Transfer {
  readonly key: Uint8Array;
  /** Gets the reason why the backups were not read, or only in part. */
  onUnread(why: string): void;
}

const requestMs = 10_000;

/** @throws QuorateError E_NO_QUORUM, E_KEYS_READ, E_NO_SPACE, E_SNAPSHOT, E_INTERRUPTED */
export async function* historyToPresent(
  connection: Connection,
  world: ConnectedWorld,
  request: HistoryRequest,
): AsyncGenerator<HistoryEntry, void> {
  const member = await currentMember(connection, world);
  let known = 0n;
  let exists = false;
  try {
    for await (const entry of historyInBackups(member, world, request)) {
      known = entry.revision;
      if (entry.type === "change" || entry.type === "gone") exists = entry.type === "change" && entry.kv !== undefined;
      if (entry.type !== "end") yield entry;
    }
  } catch (error) {
    request.onUnread(error instanceof EtcdError ? error.message : asFailure(error).message);
  }
  yield* await inWorkFolder(async (directory) => {
    const path = join(directory, "snapshot.db");
    await readHistoryOf(member, request, (snapshot, { bytes }) => {
      demandScratchRoom(directory, Number(bytes), { code: "E_NO_SPACE", subject: "a snapshot with the history" });
      return writeFile(path, snapshot());
    });
    const entries: HistoryEntry[] = [];
    await withSavedHistory(path, async (database) => {
      for await (const entry of historyOfDatabase(database, request.key, known, exists)) entries.push(entry);
    });
    return entries;
  });
}

/** After a restore or a loss of data, the same revisions mean other changes. */
async function* historyInBackups(
  member: Member,
  world: ConnectedWorld,
  request: HistoryRequest,
): AsyncGenerator<HistoryEntry, void> {
  const store = await world.backups();
  const catalogue = await readCatalogue(store);
  if (catalogue.backups.length + catalogue.refused.length + catalogue.unreachable.length === 0) return;
  const latest = chooseBackup(catalogue, "latest");
  const present = { ...identityInStatus(await member.status(requestMs)), ...(await evidenceOf(member, requestMs)) };
  const { reason } = compareLineage(identityInManifest(latest.manifest), present);
  if (reason === undefined) yield* archivedHistory(store, request.key, undefined, request);
  else request.onUnread(`the cluster does not continue backup ${latest.name}: ${reasonText(reason)}`);
}
