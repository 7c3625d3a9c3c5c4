/**
 * Archives a long backlog from a snapshot. For every 1,000 revisions of a watch, etcd reads all that are left and holds
 * up writes meanwhile (etcd-io/etcd#22264). A snapshot has the same changes, and holds up nobody.
 */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { asEtcdError, type Member } from "../../adapters/etcd/cluster.ts";
import type { BoltFile } from "../../adapters/etcd/database/bolt-file.ts";
import { changesIn, storeState } from "../../adapters/etcd/database/mvcc.ts";
import { CompactedError, type Event, type WatchBatch } from "../../adapters/etcd/keys/api.ts";
import { Event_EventType } from "../../adapters/etcd/proto/kv.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { inWorkFolder } from "../../base/files/work-folder.ts";
import { stopIfAborted } from "../backup/failure.ts";
import { demandScratchRoom } from "../backup/scratch-room.ts";
import { readInPlace } from "../backup/unpack/read-in-place.ts";
import { watchedSnapshot } from "../backup/watched-snapshot.ts";
import { follow, type Writer } from "./follow.ts";
import type { Position } from "./position.ts";

/** Revisions. The time for which a watch holds up writes grows with the square of its backlog. */
export const farBehind = 100_000n;

const requestMs = 10_000;
const batchEvents = 1_000;
const batchBytes = 4 << 20;

/** Advances `position`, or else warns that the watch has to. @throws like `follow`; QuorateError E_INTERRUPTED */
export function catchUp(writer: Writer, member: Member, position: Position, behind: bigint): Promise<void> {
  const { signal } = writer;
  writer.emit({ type: "archive-catching-up", revisions: Number(behind) });
  return inWorkFolder(async (folder) => {
    const path = join(folder, "snapshot.db");
    try {
      const { dbSize } = await member.status(requestMs);
      demandScratchRoom(folder, Number(dbSize), { code: "E_NO_SPACE", subject: "a snapshot" });
      await writeFile(path, watchedSnapshot(member, { signal }), { mode: 0o600 });
    } catch (error) {
      stopIfAborted(signal);
      const isOfDisk = error instanceof QuorateError || (error instanceof Error && "syscall" in error);
      const { message } = isOfDisk ? error : asEtcdError(error);
      const warning = `a watch over ${behind} revisions may slow etcd's writes, and no snapshot can take its place`;
      return writer.warn(new QuorateError("E_ARCHIVE_WATCH", `${warning}: ${message}`));
    }
    await readInPlace(path, { accepts: "digest", hashedBytes: 0 }, ({ file }) =>
      follow(writer, member, position, storeState(file).revision, {
        watch: (_, options) => batchesIn(file, options?.startRevision ?? 0n),
      }),
    );
  });
}

/** What a watch of all keys would send. @throws CompactedError, DamagedDatabase */
async function* batchesIn(file: BoltFile, first: bigint): AsyncGenerator<WatchBatch, void, undefined> {
  const { compactRevision } = storeState(file);
  if (first < compactRevision) throw new CompactedError(compactRevision);
  let events: Event[] = [];
  let bytes = 0;
  let last = first;
  for (const { revision, deleted, kv } of changesIn(file)) {
    // A restore with a revision bump leaves a change without a key.
    if (revision < first || kv.key.length === 0) continue;
    if (revision > last && (events.length >= batchEvents || bytes >= batchBytes)) {
      yield { revision: last, events };
      events = [];
      bytes = 0;
    }
    const type = deleted ? Event_EventType.DELETE : Event_EventType.PUT;
    const copy = { ...kv, key: Buffer.from(kv.key), value: Buffer.from(kv.value), modRevision: revision };
    events.push({ type, kv: copy, prevKv: undefined });
    bytes += kv.key.length + kv.value.length;
    last = revision;
  }
  yield { revision: last, events };
}
