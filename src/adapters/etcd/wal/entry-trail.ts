/** What is kept of a write-ahead log's entries, to compare it with another log and to name what only it has. */
import { crc32 } from "node:zlib";
import type { LogEntry } from "./raft-log.ts";

export interface EntryTrail {
  /** Index of the entry with the first digest. */
  first: bigint;
  /** Of each entry's term and data. A request has a unique ID, so two histories do not share its digest. */
  digests: number[];
  /** The last entries, oldest first. */
  recent: LogEntry[];
  recentBytes: number;
  /** Has the data of the recent entries, once that is much. */
  ring?: Uint8Array;
}

const mostRecentEntries = 1_000;
const mostRecentBytes = 16 << 20;
/** Above etcd's default limit for a request. */
const mostCopiedBytes = 2 << 20;
/** With room for the next entry, and for the end that it does not fit into. */
const ringBytes = mostRecentBytes + 2 * mostCopiedBytes;

export const emptyTrail = (): EntryTrail => ({ first: 1n, digests: [], recent: [], recentBytes: 0 });

/** An entry replaces those from its index on. After a gap, the trail begins anew. */
export function extendTrail(trail: EntryTrail, entry: LogEntry): void {
  const place = Number(entry.index - trail.first);
  if (place < 0 || place > trail.digests.length) Object.assign(trail, emptyTrail(), { first: entry.index });
  else trail.digests.length = place;
  trail.digests.push(crc32(entry.data, Number(BigInt.asUintN(32, entry.term))));

  const { recent } = trail;
  while ((recent.at(-1)?.index ?? -1n) >= entry.index) trail.recentBytes -= recent.pop()?.data.length ?? 0;
  recent.push(inRing(trail, entry));
  trail.recentBytes += entry.data.length;
  while (recent.length > mostRecentEntries || trail.recentBytes > mostRecentBytes)
    trail.recentBytes -= recent.shift()?.data.length ?? 0;
}

/**
 * An entry's data is part of a chunk of the file. Chunks that are held for long are freed only by a full garbage
 * collection, and pile up until then.
 */
function inRing(trail: EntryTrail, entry: LogEntry): LogEntry {
  const { length } = entry.data;
  if (trail.recentBytes < mostCopiedBytes || length > mostCopiedBytes) return entry;
  const ring = (trail.ring ??= new Uint8Array(ringBytes));
  const last = trail.recent.findLast(({ data }) => data.buffer === ring.buffer)?.data;
  const end = last === undefined ? 0 : last.byteOffset + last.length;
  const start = end + length > ringBytes ? 0 : end;
  ring.set(entry.data, start);
  return { ...entry, data: ring.subarray(start, start + length) };
}

export const digestAt = ({ first, digests }: EntryTrail, index: bigint): number | undefined =>
  digests[Number(index - first)];
