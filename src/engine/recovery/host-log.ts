/** The write-ahead log on a member's host. */
import { join } from "node:path";
import type { RaftLog } from "../../adapters/etcd/wal/raft-log.js";
import { readLog, segmentsAmong } from "../../adapters/etcd/wal/read-log.js";
import type { Host } from "../../adapters/host/host.js";
import { filesIn, streamFile } from "../../adapters/host/stream-file.js";

/** Reads as little as shows the last entry. @throws QuorateError E_HOST_* */
export async function logEndOn(host: Host, folder: string): Promise<Omit<RaftLog, "trail">> {
  const segments = segmentsAmong([...(await filesIn(host, folder)).keys()]);
  const readNewest = (count: number): Promise<RaftLog> =>
    readLog(segments.slice(-count), (segment) => streamFile(host, join(folder, segment)), undefined, {
      keepsTrail: false,
    });
  const log = await readNewest(1);
  // The newest segment may have no entry yet.
  return log.firstIndex > log.lastIndex && segments.length > 1 ? readNewest(2) : log;
}
