/** What an index has of a key: its name, and where its value is on the disk. */
import { bufferOf } from "../keys/bytes.ts";
import type { BoltFile } from "./bolt-file.ts";
import type { StoredChange } from "./mvcc.ts";
import type { ScannedChange } from "./scan-changes.ts";

/** Where an encoded KeyValue is. */
export interface Place {
  readonly file: Pick<BoltFile, "read">;
  readonly position: number;
  readonly length: number;
  readonly revision: bigint;
  /** Position of the change in its transaction. */
  readonly order: number;
  readonly lease: bigint;
  readonly version: bigint;
}

/** One character per byte, so that names sort as etcd's keys do. */
export const nameOf = (key: Uint8Array): string => bufferOf(key).toString("latin1");

export const placeOf = (file: BoltFile, { revision, kv, entry }: StoredChange): Place => ({
  file,
  position: entry.position,
  length: entry.value.length,
  revision,
  order: Number(entry.key.readBigInt64BE(9)),
  lease: kv.lease,
  version: kv.version,
});

export const scannedPlace = (file: BoltFile, change: ScannedChange): Place => ({
  file,
  position: change.position,
  length: change.length,
  revision: change.revision,
  order: change.order,
  lease: change.isLeased ? change.keyValue().lease : 0n,
  version: BigInt(change.version),
});
