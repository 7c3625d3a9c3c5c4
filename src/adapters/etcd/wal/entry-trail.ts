/** What is kept of a write-ahead log's entries, to compare it with another log and to name what only it has. */
import { crc32 } from "node:zlib";
import type { LogEntry } from "./raft-log.js";

export interface EntryTrail {
  /** Index of the entry with the first digest. */
  first: bigint;
  /** Of each entry's term and data. A request has a unique ID, so two histories do not share its digest. */
  digests: number[];
  /** The last entries, oldest first. */
  recent: LogEntry[];
  recentBytes: number;
}

const mostRecentEntries = 1_000;
const mostRecentBytes = 16 << 20;

export const emptyTrail = (): EntryTrail => ({ first: 1n, digests: [], recent: [], recentBytes: 0 });

/** An entry replaces those from its index on. After a gap, the trail begins anew. */
export function extendTrail(trail: EntryTrail, entry: LogEntry): void {
  const place = Number(entry.index - trail.first);
  if (place < 0 || place > trail.digests.length) Object.assign(trail, emptyTrail(), { first: entry.index });
  else trail.digests.length = place;
  trail.digests.push(crc32(entry.data, Number(BigInt.asUintN(32, entry.term))));

  const { recent } = trail;
  while ((recent.at(-1)?.index ?? -1n) >= entry.index) trail.recentBytes -= recent.pop()?.data.length ?? 0;
  recent.push(entry);
  trail.recentBytes += entry.data.length;
  while (recent.length > mostRecentEntries || trail.recentBytes > mostRecentBytes)
    trail.recentBytes -= recent.shift()?.data.length ?? 0;
}

export const digestAt = ({ first, digests }: EntryTrail, index: bigint): number | undefined =>
  digests[Number(index - first)];
