/** The changes of one key up to the present: those in the backups and the archive, and then those that etcd still has. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { EtcdError, type Member } from "../../adapters/etcd/cluster.ts";
import { inWorkFolder } from "../../base/files/work-folder.ts";
import type { Connection } from "../../cluster-file/connection.ts";
import { archivedHistory, backupsAround, type ArchiveReading } from "../../data/archive/key-history.ts";
import { readCatalogue } from "../../data/backup/catalogue.ts";
import { chooseBackup } from "../../data/backup/choose.ts";
import { asFailure } from "../../data/backup/failure.ts";
import { demandScratchRoom } from "../../data/backup/scratch-room.ts";
import type { HistoryEntry } from "../../data/keys/history-entry.ts";
import { historyAfter, historyOfDatabase } from "../../data/keys/key-history.ts";
import { reasonText } from "../../data/lineage/compare.ts";
import { withSavedHistory } from "../../data/undo/snapshot-history.ts";
import type { ConnectedWorld } from "../../world/world.ts";
import { currentMember } from "../connect/cluster-keys.ts";
import { breakFromBackup } from "./cluster-past.ts";
import { readHistoryOf } from "./save-history.ts";

export interface HistoryRequest extends ArchiveReading {
  readonly key: Uint8Array;
  /** Gets the reason why the backups were not read, or only in part. */
  onUnread(why: string): void;
}

/** @throws QuorateError E_NO_QUORUM, E_KEYS_READ, E_NO_SPACE, E_SNAPSHOT, E_INTERRUPTED */
export async function* historyToPresent(
  connection: Connection,
  world: ConnectedWorld,
  request: HistoryRequest,
): AsyncGenerator<HistoryEntry, void> {
  const member = await currentMember(connection, world);
  const live = await liveHistory(member, request);
  const compacted = live.find(({ type }) => type === "compacted")?.revision ?? 0n;
  // A restore may have discarded the archive's end. So of the revisions that etcd has, it adds only the times.
  const archived = new Map<bigint, HistoryEntry>();
  let known = 0n;
  let exists = false;
  try {
    for await (const entry of historyInBackups(member, world, request)) {
      if (entry.revision > compacted) {
        known = compacted;
        if (entry.type === "change" && entry.seenAt !== undefined) archived.set(entry.revision, entry);
        continue;
      }
      known = entry.revision;
      if (entry.type === "change" || entry.type === "gone") exists = entry.type === "change" && entry.kv !== undefined;
      if (entry.type !== "end") yield entry;
    }
  } catch (error) {
    request.onUnread(error instanceof EtcdError ? error.message : asFailure(error).message);
  }
  for (const entry of historyAfter(live, known, exists)) yield withTimeOf(archived.get(entry.revision), entry);
}

function withTimeOf(archived: HistoryEntry | undefined, entry: HistoryEntry): HistoryEntry {
  if (archived?.type !== "change" || entry.type !== "change") return entry;
  const isSame =
    archived.kv && entry.kv ? Buffer.compare(archived.kv.value, entry.kv.value) === 0 : archived.kv === entry.kv;
  return isSame ? archived : entry;
}

function liveHistory(member: Member, request: HistoryRequest): Promise<HistoryEntry[]> {
  return inWorkFolder(async (directory) => {
    const path = join(directory, "snapshot.db");
    await readHistoryOf(member, request, (snapshot, { bytes }) => {
      demandScratchRoom(directory, Number(bytes), { code: "E_NO_SPACE", subject: "a snapshot with the history" });
      return writeFile(path, snapshot());
    });
    const entries: HistoryEntry[] = [];
    await withSavedHistory(path, async (database) => {
      for await (const entry of historyOfDatabase(database, request.key)) entries.push(entry);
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
  const reason = await breakFromBackup(member, latest);
  if (reason === undefined) return yield* archivedHistory(store, request.key, undefined, request);
  request.onUnread(`the cluster does not continue backup ${latest.name}: ${reasonText(reason)}`);
  request.onLeftOut(backupsAround(catalogue, latest).map(({ name }) => name));
}
