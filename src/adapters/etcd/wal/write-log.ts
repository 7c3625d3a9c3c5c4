/** Writes a new write-ahead log of one segment (server/storage/wal Create, SaveSnapshot and Save). */
import type { WalIdentity } from "../wal-identity.ts";
import { crc32c } from "./crc32c.ts";
import { messageOf } from "./fields.ts";
import { framed, recordType } from "./frames.ts";
import type { LogEntry, LogPosition } from "./raft-log.ts";
import { confStateOf, sixteenDigits, type RaftSnapshot } from "./raft-snapshot.ts";

export const firstSegment = `${sixteenDigits(0n)}-${sixteenDigits(0n)}.wal`;

export type EntryContent = Pick<LogEntry, "isChange" | "data">;

/**
 * @param snapshot what the log begins with; undefined for a log from index 1
 * @param entries follow the snapshot in its term, and are all committed
 */
export function* segmentFrames(
  identity: WalIdentity,
  snapshot: RaftSnapshot | undefined,
  entries: Iterable<EntryContent>,
): Generator<Buffer> {
  const segment = new Segment();
  yield* segment.begin(identity, snapshot);
  const term = snapshot?.term ?? 1n;
  let index = snapshot?.index ?? 0n;
  for (const { isChange, data } of entries) {
    index += 1n;
    yield segment.entry({ isChange, data, term, index });
  }
  yield segment.commit({ term, index });
}

/** Each frame continues the checksum of the one before it, so they must be written in the order of the calls. */
export class Segment {
  #crc = 0;

  *begin({ clusterId, memberId }: WalIdentity, snapshot: RaftSnapshot | undefined): Generator<Buffer> {
    yield framed(messageOf(recordType.checksum, 0n));
    yield this.#record(recordType.metadata, messageOf(BigInt(`0x${memberId}`), BigInt(`0x${clusterId}`)));
    yield this.#record(recordType.snapshot, messageOf(0n, 0n));
    if (snapshot !== undefined)
      yield this.#record(recordType.snapshot, messageOf(snapshot.index, snapshot.term, confStateOf(snapshot)));
  }

  /** It replaces earlier entries from its index on. */
  entry({ isChange, term, index, data }: LogEntry): Buffer {
    return this.#record(recordType.entry, messageOf(isChange ? 1n : 0n, term, index, data));
  }

  commit({ term, index }: LogPosition): Buffer {
    return this.#record(recordType.state, messageOf(term, 0n, index));
  }

  #record(type: bigint, data: Uint8Array): Buffer {
    this.#crc = crc32c(data, this.#crc);
    return framed(messageOf(type, BigInt(this.#crc), data));
  }
}
