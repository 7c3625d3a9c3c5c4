/** Reads a write-ahead log as etcd does at its start, and checks every checksum (server/storage/wal ReadAll). */
import { crc32c } from "./crc32c.js";
import { bytesAt, fieldsOf, numberAt, type Fields } from "./fields.js";
import { framesIn, isTorn, recordType } from "./frames.js";
import type { RaftLog } from "./raft-log.js";

/** The segments among the names in a folder, oldest first. */
export const segmentsAmong = (names: readonly string[]): string[] =>
  names.filter((name) => /^[0-9a-f]{16}-[0-9a-f]{16}\.wal$/.test(name)).sort();

/** @returns the state up to the first damage, which is part of the result @throws the errors of `open` */
export async function readLog(
  segments: readonly string[],
  open: (segment: string) => AsyncIterable<Uint8Array>,
): Promise<RaftLog> {
  const log: RaftLog = {
    ...{ term: 0n, lastTerm: 0n, lastIndex: 0n, commit: 0n, snapshotIndex: 0n, tail: [], changes: [] },
    end: { segment: "", offset: 0, crc: 0 },
  };
  const snapshots: (Fields | undefined)[] = [];
  for (const segment of segments) {
    for await (const frame of framesIn(open(segment))) {
      const record = frame.whole ? fieldsOf(frame.record) : undefined;
      const [type, crc, data] = [numberAt(record, 1), Number(numberAt(record, 2)), bytesAt(record, 3)];
      // The oldest segment continues the checksum of one that etcd has purged.
      const isFirst = type === recordType.checksum && log.end.segment === "";
      if (type === 0n || type > recordType.snapshot || (!isFirst && crc !== crc32c(data, log.end.crc))) {
        const torn = segment === segments.at(-1) && isTorn(frame);
        log.damage = {
          torn,
          what: `${torn ? "an incomplete" : "an invalid"} record at byte ${frame.start} of ${segment}`,
        };
        break;
      }
      log.end = { segment, offset: frame.end, crc };
      if (type === recordType.entry) addEntry(log, fieldsOf(data));
      if (type === recordType.state) setState(log, fieldsOf(data));
      if (type === recordType.snapshot) snapshots.push(fieldsOf(data));
    }
    if (log.end.segment !== segment) log.damage = { torn: false, what: `${segment} does not continue the log` };
    if (log.damage !== undefined) break;
  }
  // A snapshot from the leader replaces the log, but counts only once the commit index has reached it.
  const snapshot = snapshots.findLast((one) => numberAt(one, 1) <= log.commit);
  log.snapshotIndex = numberAt(snapshot, 1);
  if (log.snapshotIndex > log.lastIndex) [log.lastIndex, log.lastTerm] = [log.snapshotIndex, numberAt(snapshot, 2)];
  return log;
}

function addEntry(log: RaftLog, fields: Fields | undefined): void {
  const [isChange, term, index] = [numberAt(fields, 1) === 1n, numberAt(fields, 2), numberAt(fields, 3)];
  // A new leader overwrites entries that were not committed.
  for (const entries of [log.tail, log.changes]) while ((entries.at(-1)?.index ?? -1n) >= index) entries.pop();
  const entry = { isChange, term, index, data: bytesAt(fields, 4) };
  log.tail.push(entry);
  if (isChange) log.changes.push({ ...entry, data: Uint8Array.from(entry.data) });
  [log.lastTerm, log.lastIndex] = [term, index];
}

function setState(log: RaftLog, fields: Fields | undefined): void {
  [log.term, log.commit] = [numberAt(fields, 1), numberAt(fields, 3)];
  log.tail = log.tail.filter(({ index }) => index > log.commit);
}
