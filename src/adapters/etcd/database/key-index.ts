/** The keys that exist at one revision. Values stay on the disk. */
import { bufferOf } from "../keys/bytes.js";
import type { BoltFile } from "./bolt-file.js";
import { changesIn, type StoredChange } from "./mvcc.js";
import type { ScannedChange } from "./scan-changes.js";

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

/** By `nameOf` the key, in the order of the last changes. */
export type KeyIndex = Map<string, Place>;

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

/** @param place undefined for a deletion */
export function record(index: KeyIndex, name: string, place: Place | undefined): void {
  index.delete(name);
  // A restore with a revision bump leaves a change without a key.
  if (place !== undefined && name !== "") index.set(name, place);
}

/** @param revision the newest by default; it must not be compacted @throws DamagedDatabase */
export function indexOf(file: BoltFile, revision?: bigint): KeyIndex {
  const index: KeyIndex = new Map();
  for (const change of changesIn(file)) {
    if (revision !== undefined && change.revision > revision) break;
    record(index, nameOf(change.kv.key), change.deleted ? undefined : placeOf(file, change));
  }
  return index;
}
