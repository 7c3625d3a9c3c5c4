/** The write-ahead log on a member's host. */
import { join } from "node:path";
import type { LogPlace, RaftLog } from "../../adapters/etcd/wal/raft-log.ts";
import { logEndBy, readLog, segmentsAmong } from "../../adapters/etcd/wal/read-log.ts";
import type { Host } from "../../adapters/host/host.ts";
import { filesIn, streamFile } from "../../adapters/host/stream-file.ts";

/** Reads as little as shows the last entry. @throws QuorateError E_HOST_* */
export async function logEndOn(host: Host, folder: string): Promise<Omit<RaftLog, "trail">> {
  const segments = segmentsAmong([...(await filesIn(host, folder)).keys()]);
  const readNewest = (count: number): Promise<RaftLog> =>
    readLog(segments.slice(-count), (segment) => streamFile(host, join(folder, segment)), undefined, {
      keepsTrail: false,
    });
  return logEndBy(readNewest, segments.length);
}

/** @returns the log from this place on; it is damaged unless the checksums continue there @throws QuorateError E_HOST_* */
export async function logFrom(host: Host, folder: string, from: LogPlace): Promise<Omit<RaftLog, "trail">> {
  const segments = segmentsAmong([...(await filesIn(host, folder)).keys()]).filter((one) => one >= from.segment);
  const open = (segment: string, offset: number): AsyncIterable<Uint8Array> =>
    streamFile(host, join(folder, segment), offset);
  return readLog(segments, open, undefined, { from, keepsTrail: false });
}
