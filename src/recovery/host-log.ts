/** The write-ahead log on a member's host. */
import { join } from "node:path";
import type { MemberSpec } from "../cluster-file/spec.js";
import type { RaftLog } from "../etcd/wal/raft-log.js";
import { readLog, segmentsAmong } from "../etcd/wal/read-log.js";
import type { Host } from "../host/host.js";
import { filesIn, streamFile } from "../host/stream-file.js";

export const logFolder = ({ paths }: MemberSpec): string => paths.walDir ?? join(paths.data, "member", "wal");

/** @param newest number of segments to read; all by default @throws QuorateError E_HOST_* */
export async function logOn(host: Host, folder: string, newest = Infinity): Promise<RaftLog> {
  const segments = segmentsAmong([...(await filesIn(host, folder)).keys()]).slice(-newest);
  return readLog(segments, (segment) => streamFile(host, join(folder, segment)));
}
