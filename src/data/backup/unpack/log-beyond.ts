/** What a member's write-ahead log has beyond its database. A snapshot has no log, so a restore loses that. */
import { createReadStream } from "node:fs";
import { posix } from "node:path";
import type { LogEntry, RaftLog } from "../../../adapters/etcd/wal/raft-log.ts";
import type { LoggedRequest } from "../../../adapters/etcd/wal/requests.ts";
import { listed, type FoundFile } from "./found-file.ts";

export interface ReadLog {
  readonly log: RaftLog;
  /** The requests of clients after the index that was asked for, oldest first. */
  readonly requests: readonly LoggedRequest[];
}

/** @returns undefined without segments */
export async function readLogAfter(segments: readonly FoundFile[], index: bigint): Promise<ReadLog | undefined> {
  if (segments.length === 0) return undefined;
  const { requestIn } = await import("../../../adapters/etcd/wal/requests.ts");
  const requests: LoggedRequest[] = [];
  const log = await readSegments(segments, (entry) => {
    // A new leader overwrites entries that were not committed.
    while ((requests.at(-1)?.index ?? -1n) >= entry.index) requests.pop();
    if (entry.index <= index) return;
    const request = requestIn(entry);
    if (request.writes || changesWithoutKeys.includes(request.what)) requests.push(request);
  });
  return { log, requests };
}

export async function readSegments(
  segments: readonly FoundFile[],
  onEntry: (entry: LogEntry) => void,
): Promise<RaftLog> {
  // Loaded here, since the messages of etcd's API take longer to load than a small snapshot takes to read.
  const { readLog, segmentsAmong } = await import("../../../adapters/etcd/wal/read-log.ts");
  const paths = new Map(segments.map(({ name, path }) => [posix.basename(name), path]));
  return readLog(
    segmentsAmong([...paths.keys()]),
    (segment) => createReadStream(paths.get(segment) ?? "", { highWaterMark: 1 << 20 }),
    onEntry,
  );
}

const changesWithoutKeys = ["lease grant", "request about users or roles"];

const useTheLog = "`quorate recover` also uses the log, if this directory is put back as its member's data";

/** For an operator who may have no cluster file. */
export const withoutHostAdvice = (notes: readonly string[]): string[] => notes.filter((note) => note !== useTheLog);

/** Sentences for the operator. @param index the last entry that the database contains */
export function describeLog(read: ReadLog | undefined, index: bigint): string[] {
  if (read === undefined) return ["there is no write-ahead log beside the database, so later writes are not known"];
  const { log, requests } = read;
  const notes: string[] = [];
  if (requests.length > 0) notes.push(describeRequests(read), useTheLog);
  if (log.firstIndex > index + 1n && log.lastIndex > index)
    notes.push(`entries ${index + 1n} to ${log.firstIndex - 1n} are neither in the database nor in the log`);
  if (log.damage?.torn === false) notes.push(`the log cannot be read to its end: ${log.damage.what}`);
  if (notes.length === 0) notes.push("the log has no write beyond the database");
  if (log.lastV2Index > 0n)
    notes.push("the log has keys of the v2 API, which are not in the database and not restored");
  return notes;
}

function describeRequests({ log, requests }: ReadLog): string {
  const keys = [...new Set(requests.flatMap((request) => request.keys))];
  const committed = requests.filter(({ index }) => index <= log.commit).length;
  const count = requests.length === 1 ? "1 write" : `${requests.length} writes`;
  const what = `the log has ${count} beyond the database (${committed} known to be committed), which a restore loses`;
  return keys.length === 0 ? what : `${what}: ${listed(keys)}`;
}
