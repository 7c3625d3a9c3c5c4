/** Writes a member's WAL again, from one Raft snapshot on, with the peer URLs cut off. */
import { closeSync, openSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import type { WalIdentity } from "../../adapters/etcd/wal-identity.ts";
import { fieldsOf } from "../../adapters/etcd/wal/fields.ts";
import type { LogEntry, RaftLog } from "../../adapters/etcd/wal/raft-log.ts";
import type { RaftSnapshot } from "../../adapters/etcd/wal/raft-snapshot.ts";
import { storeChangedBy } from "../../adapters/etcd/wal/requests.ts";
import { firstSegment, Segment } from "../../adapters/etcd/wal/write-log.ts";
import { cutOffEntry, isCutOffEntry } from "../salvage/cut-off.ts";
import { partOf } from "../salvage/data-folder.ts";
import type { StoredFiles } from "../salvage/member-files.ts";
import { roomIn } from "../../base/files/free-space.ts";
import { noScratchRoom } from "../backup/scratch-room.ts";
import { copyOfMember } from "./room.ts";

export interface LogCopying {
  readonly files: Pick<StoredFiles, "readLog">;
  readonly identity: WalIdentity;
  readonly snapshot: RaftSnapshot | undefined;
  /** The last entry that the copy of the database has. */
  readonly applied: bigint;
  /** The data directory of the copy. */
  readonly data: string;
}

export interface CopiedLog {
  readonly log: RaftLog;
  /** The last entry of the member that the copy commits. Two empty ones follow, after which etcd takes a snapshot. */
  readonly last: bigint;
  readonly v2Requests: readonly LogEntry[];
  readonly oldEntries: number;
  readonly isCutOff: boolean;
}

const bytesPerRoomCheck = 64 * 2 ** 20;

/** @throws the errors of `files`; QuorateError E_NO_SPACE */
export async function copyLog({ files, identity, snapshot, applied, data }: LogCopying): Promise<CopiedLog> {
  const start = snapshot?.index ?? 0n;
  const segment = new Segment();
  const v2Requests: LogEntry[] = [];
  let oldEntries = 0;
  let isCutOff = true;
  let unchecked = 0;
  const descriptor = openSync(join(partOf(data, "wal"), firstSegment), "w", 0o600);
  function write(frame: Buffer): void {
    writeFileSync(descriptor, frame);
    unchecked += frame.length;
    if (unchecked < bytesPerRoomCheck) return;
    unchecked = 0;
    const room = roomIn(dirname(data), copyOfMember.reserveBytes);
    if (room < bytesPerRoomCheck) throw noScratchRoom(dirname(data), { room }, copyOfMember);
  }
  function copy(entry: LogEntry): void {
    if (entry.index <= start) return;
    const content = cutOffEntry(entry);
    isCutOff &&= isCutOffEntry(content);
    write(segment.entry({ ...entry, ...content }));
    const store = storeChangedBy(entry);
    if (store === "v2") v2Requests.push({ ...entry, data: Uint8Array.from(entry.data) });
    if (store === "members" && isOfV2Format(entry)) oldEntries += 1;
  }
  try {
    for (const frame of segment.begin(identity, snapshot)) write(frame);
    const log = await files.readLog(start, copy);
    const last = highest(log.commit, applied, start);
    const term = highest(log.term, log.lastTerm, 1n);
    for (const index of [last + 1n, last + 2n])
      write(segment.entry({ term, index, isChange: false, data: new Uint8Array() }));
    write(segment.commit({ term, index: last + 2n }));
    return { log, last, v2Requests, oldEntries, isCutOff };
  } finally {
    closeSync(descriptor);
  }
}

/** A request of the v2 API has its method in field 2. */
const isOfV2Format = ({ isChange, data }: LogEntry): boolean => !isChange && fieldsOf(data)?.has(2) === true;

const highest = (...numbers: readonly bigint[]): bigint => numbers.reduce((one, other) => (other > one ? other : one));
