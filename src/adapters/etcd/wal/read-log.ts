/** Reads a write-ahead log as etcd does at its start, and checks every checksum (server/storage/wal ReadAll). */
import { crc32c } from "./crc32c.ts";
import { emptyTrail, extendTrail } from "./entry-trail.ts";
import { bytesAt, fieldsOf, numberAt, type Fields } from "./fields.ts";
import { framesIn, isTorn, recordType } from "./frames.ts";
import type { LogEntry, LogPlace, LogPosition, RaftLog } from "./raft-log.ts";
import { storeChangedBy } from "./requests.ts";

/** The segments among the names in a folder, oldest first. */
export const segmentsAmong = (names: readonly string[]): string[] =>
  names.filter((name) => /^[0-9a-f]{16}-[0-9a-f]{16}\.wal$/.test(name)).sort();

/** The segments that etcd would read for the entries from this index on. A name ends with the first index. */
export function segmentsFrom(segments: readonly string[], index: bigint): string[] {
  const first = segments.findLastIndex((name) => BigInt(`0x${name.slice(17, 33)}`) <= index);
  return segments.slice(Math.max(0, first));
}

/** received: it came from the leader, and replaces the entries before it. */
type SnapshotRecord = LogPosition & { readonly received: boolean };

interface LogReading {
  readonly keepsTrail?: boolean;
  /** A place in the first segment at which the reading begins. */
  readonly from?: LogPlace;
}

/**
 * @param open gives a segment's bytes from this offset on
 * @param onEntry called for each entry, also for one that a later one with the same index replaces
 * @returns the state up to the first damage, which is part of the result
 * @throws the errors of `open`
 */
export async function readLog(
  segments: readonly string[],
  open: (segment: string, offset: number) => AsyncIterable<Uint8Array>,
  onEntry?: (entry: LogEntry) => void,
  { keepsTrail = true, from }: LogReading = {},
): Promise<RaftLog> {
  const log = emptyLog();
  log.end = from ?? log.end;
  const snapshots: SnapshotRecord[] = [];
  const visit = (entry: LogEntry): void => {
    if (keepsTrail) extendTrail(log.trail, entry);
    onEntry?.(entry);
  };
  for (const segment of segments) {
    const offset = segment === from?.segment ? from.offset : 0;
    for await (const frame of framesIn(open(segment, offset), offset)) {
      const record = frame.whole ? fieldsOf(frame.record) : undefined;
      const [type, crc, data] = [numberAt(record, 1), Number(numberAt(record, 2)), bytesAt(record, 3)];
      const place = `at byte ${frame.start} of ${segment}`;
      // The oldest segment continues the checksum of one that etcd has purged.
      const isFirst = type === recordType.checksum && log.end.segment === "";
      if (type === 0n || (!isFirst && crc !== crc32c(data, log.end.crc))) {
        const torn = segment === segments.at(-1) && isTorn(frame);
        log.damage = { torn, what: `${torn ? "an incomplete" : "an invalid"} record ${place}` };
        break;
      }
      const fields = fieldsOf(data);
      const unknown = unknownType(type, fields);
      if (unknown !== undefined) {
        log.damage = { torn: false, unknown: true, what: `${unknown} ${place}` };
        break;
      }
      if (type === recordType.entry) log.lastEntryAt = log.end;
      log.end = { segment, offset: frame.end, crc };
      if (type === recordType.entry) addEntry(log, entryOf(fields), visit);
      if (type === recordType.state) setState(log, fields);
      if (type === recordType.snapshot) snapshots.push(snapshotOf(log, fields));
    }
    if (log.end.segment !== segment && log.damage?.unknown !== true)
      log.damage = { torn: false, what: `${segment} does not continue the log` };
    if (log.damage !== undefined) break;
  }
  addSnapshots(log, snapshots);
  return log;
}

/** Reads as few of the newest segments as show the last entry. @param readNewest reads so many of them */
export async function logEndBy(readNewest: (count: number) => Promise<RaftLog>, segments: number): Promise<RaftLog> {
  const log = await readNewest(1);
  // The newest segment may have no entry yet.
  return log.firstIndex > log.lastIndex && segments > 1 ? readNewest(2) : log;
}

export const emptyLog = (): RaftLog => ({
  term: 0n,
  firstIndex: 1n,
  lastTerm: 0n,
  lastIndex: 0n,
  lastV2Index: 0n,
  commit: 0n,
  snapshotIndex: 0n,
  snapshots: [],
  receivedIndex: 0n,
  trail: emptyTrail(),
  tail: [],
  changes: [],
  end: { segment: "", offset: 0, crc: 0 },
});

/** The checksum of the record is right, so an etcd has written it. */
function unknownType(type: bigint, fields: Fields | undefined): string | undefined {
  if (type > recordType.snapshot) return `a record of type ${type}`;
  if (type === recordType.entry && numberAt(fields, 1) > 1n) return `an entry of type ${numberAt(fields, 1)}`;
  return undefined;
}

const entryOf = (fields: Fields | undefined): LogEntry => ({
  isChange: numberAt(fields, 1) === 1n,
  term: numberAt(fields, 2),
  index: numberAt(fields, 3),
  data: bytesAt(fields, 4),
});

function addEntry(log: RaftLog, entry: LogEntry, onEntry: (entry: LogEntry) => void): void {
  const { term, index } = entry;
  // A new leader overwrites entries that were not committed.
  for (const entries of [log.tail, log.changes]) while ((entries.at(-1)?.index ?? -1n) >= index) entries.pop();
  log.tail.push(entry);
  if (entry.isChange) log.changes.push({ ...entry, data: Uint8Array.from(entry.data) });
  if (storeChangedBy(entry) === "v2") log.lastV2Index = index;
  if (index > log.lastIndex + 1n || index < log.firstIndex) log.firstIndex = index;
  log.lastTerm = term;
  log.lastIndex = index;
  onEntry(entry);
}

function setState(log: RaftLog, fields: Fields | undefined): void {
  log.term = numberAt(fields, 1);
  log.commit = numberAt(fields, 3);
  const firstOpen = log.tail.findIndex(({ index }) => index > log.commit);
  if (firstOpen !== 0) log.tail = firstOpen === -1 ? [] : log.tail.slice(firstOpen);
}

function snapshotOf(log: RaftLog, fields: Fields | undefined): SnapshotRecord {
  const index = numberAt(fields, 1);
  const term = numberAt(fields, 2);
  return { index, term, received: index > log.lastIndex || term > log.lastTerm };
}

/** A snapshot counts only once the commit index has reached it. */
function addSnapshots(log: RaftLog, records: readonly SnapshotRecord[]): void {
  for (const { index, term, received } of records.filter((one) => one.index <= log.commit)) {
    log.snapshots.push({ index, term });
    log.snapshotIndex = index;
    if (received) log.receivedIndex = index;
    if (received && index >= log.firstIndex) log.firstIndex = index + 1n;
    if (index <= log.lastIndex) continue;
    log.lastIndex = index;
    log.lastTerm = term;
  }
}
