/** What a database has of each key, from one scan. Values stay on the disk. */
import type { BoltFile } from "../../adapters/etcd/database/bolt-file.ts";
import { viewOf } from "../../adapters/etcd/database/byte-view.ts";
import { scanChanges, type ScannedChange } from "../../adapters/etcd/database/scan-changes.ts";
import { NameTable } from "./name-table.ts";

export const keyColumn = {
  /** Where the newest encoded KeyValue is, and its bytes; 0 bytes for a deleted key. */
  position: 0,
  length: 1,
  valueBytes: 2,
  version: 3,
  /** The stored changes, and the bytes of their keys and values. */
  revisions: 4,
  storedBytes: 5,
} as const;

/** Deleted keys have a row too. @param upTo the last revision; the newest by default @throws DamagedDatabase */
export function keyTableOf(file: BoltFile, prefix: Uint8Array, upTo?: bigint): NameTable {
  const table = new NameTable(Object.keys(keyColumn).length);
  const start = viewOf(prefix);
  const record = (change: ScannedChange): void => {
    const { bytes, keyAt, keyEnd } = change;
    if (!change.hasPrefix(start)) return;
    const row = table.rowOf(bytes, keyAt, keyEnd);
    const numbers = table.numbersOf(row);
    const at = table.numbersAt(row);
    numbers[at + keyColumn.position] = change.position;
    numbers[at + keyColumn.length] = change.deleted ? 0 : change.length;
    numbers[at + keyColumn.valueBytes] = change.valueBytes;
    numbers[at + keyColumn.version] = change.version;
    table.add(row, keyColumn.revisions, 1);
    table.add(row, keyColumn.storedBytes, keyEnd - keyAt + change.valueBytes);
  };
  scanChanges(file, record, upTo);
  return table;
}
