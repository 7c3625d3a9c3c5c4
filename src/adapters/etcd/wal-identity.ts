/**
 * Finds out which member and cluster a data directory belongs to. etcd writes both IDs unencrypted at the start of
 * every WAL segment, so the first 512 bytes are enough and no process has to be started. Source: server/storage/wal
 * (decoder.go, wal.go), walpb/record.proto, etcdserverpb.Metadata.
 */
import { bytesAt, fieldsOf } from "./wal/fields.ts";
import { frameSizes, recordType } from "./wal/frames.ts";

export interface WalIdentity {
  /** Lower-case hex without leading zeros. */
  readonly clusterId: string;
  readonly memberId: string;
}

/** The metadata record comes directly after the record with the segment's checksum. */
const recordsToRead = 4;

/**
 * @param bytes the first bytes of a WAL segment; 512 are enough.
 * @returns undefined when the bytes are not the head of a WAL segment.
 */
export function readWalIdentity(bytes: Uint8Array): WalIdentity | undefined {
  const head = Buffer.from(bytes);
  for (let count = 0, at = 0; count < recordsToRead && at + 8 <= head.length; count += 1) {
    const { length, size } = frameSizes(head, at);
    const record = at + 8 + length > head.length ? undefined : fieldsOf(head.subarray(at + 8, at + 8 + length));
    if (record?.has(1) !== true) return undefined;
    at += size;
    if (record.get(1) !== recordType.metadata) continue;
    const metadata = fieldsOf(bytesAt(record, 3));
    const [memberId, clusterId] = [metadata?.get(1), metadata?.get(2)];
    if (typeof memberId !== "bigint" || typeof clusterId !== "bigint") return undefined;
    return { clusterId: clusterId.toString(16), memberId: memberId.toString(16) };
  }
  return undefined;
}
