/** A record that a running etcd is to append to a WAL of one segment. A host's shell looks for it in the same way. */
import { open, readdir, stat } from "node:fs/promises";
import { join } from "node:path";
import { messageOf } from "./fields.ts";
import { recordType } from "./frames.ts";
import { firstSegment } from "./write-log.ts";

export interface AwaitedRecord {
  /** An extended regular expression for its bytes, each as two hexadecimal digits. */
  readonly pattern: string;
  /** Where etcd continues the first segment. What comes before that is data, in which anything may stand. */
  readonly offset: number;
  /** So many bytes are searched from there, and from the start of each later segment. */
  readonly length: number;
}

/** etcd appends about 100 bytes for each MB of entries that it applies. */
const length = 256 * 1024;

const hex = (bytes: Uint8Array): string => Buffer.from(bytes).toString("hex");

/** The record of a Raft snapshot at one of these indexes. @param directory has the WAL, on which etcd has not run yet */
export async function snapshotRecordAt(
  directory: string,
  indexes: readonly bigint[],
  term: bigint,
): Promise<AwaitedRecord> {
  const positions = indexes.map((index) => hex(messageOf(index, term)));
  // The fields are the type, a checksum of up to five bytes, and the snapshot after its length.
  const pattern = `${hex(messageOf(recordType.snapshot))}10(..){1,5}1a..(${positions.join("|")})`;
  return { pattern, offset: (await stat(join(directory, firstSegment))).size, length };
}

export async function hasRecord(directory: string, record: AwaitedRecord): Promise<boolean> {
  for (const name of await readdir(directory)) {
    if (!name.endsWith(".wal")) continue;
    await using file = await open(join(directory, name));
    const position = name === firstSegment ? record.offset : 0;
    const { buffer } = await file.read({ buffer: Buffer.alloc(record.length), position });
    if (new RegExp(record.pattern).test(hex(buffer))) return true;
  }
  return false;
}
