/** Writes a new write-ahead log of one segment (server/storage/wal Create, SaveSnapshot and Save). */
import type { WalIdentity } from "../wal-identity.js";
import { crc32c } from "./crc32c.js";
import { messageOf } from "./fields.js";
import { framed, recordType } from "./frames.js";
import type { LogEntry } from "./raft-log.js";
import { confStateOf, sixteenDigits, type RaftSnapshot } from "./raft-snapshot.js";

export const firstSegment = `${sixteenDigits(0n)}-${sixteenDigits(0n)}.wal`;

export type EntryContent = Pick<LogEntry, "isChange" | "data">;

/**
 * @param snapshot what the log begins with; undefined for a log from index 1
 * @param entries follow the snapshot in its term, and are all committed
 */
export function* segmentFrames(
  { clusterId, memberId }: WalIdentity,
  snapshot: RaftSnapshot | undefined,
  entries: Iterable<EntryContent>,
): Generator<Buffer> {
  let crc = 0;
  const record = (type: bigint, data: Uint8Array): Buffer => {
    crc = crc32c(data, crc);
    return framed(messageOf(type, BigInt(crc), data));
  };
  yield framed(messageOf(recordType.checksum, 0n));
  yield record(recordType.metadata, messageOf(BigInt(`0x${memberId}`), BigInt(`0x${clusterId}`)));
  yield record(recordType.snapshot, messageOf(0n, 0n));
  const term = snapshot?.term ?? 1n;
  let index = snapshot?.index ?? 0n;
  if (snapshot !== undefined) yield record(recordType.snapshot, messageOf(index, term, confStateOf(snapshot)));
  for (const { isChange, data } of entries) {
    index += 1n;
    yield record(recordType.entry, messageOf(isChange ? 1n : 0n, term, index, data));
  }
  yield record(recordType.state, messageOf(term, 0n, index));
}
