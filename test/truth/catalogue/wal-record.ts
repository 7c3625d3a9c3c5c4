/** Damage of a WAL that etcd cannot take for a torn write, which it would cut off by itself. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { overwrite } from "./damage.js";

/** The offset of the last byte of each record. A frame begins with 7 bytes of length, and one that gives the padding. */
function recordEnds(wal: Buffer): number[] {
  const ends: number[] = [];
  for (let at = 0; at + 8 <= wal.length;) {
    const length = wal.readUIntLE(at, 6);
    if (length === 0) break;
    ends.push(at + 8 + length - 1);
    at += 8 + length + (wal.readUInt8(at + 7) & 7);
  }
  return ends;
}

/** Changes one bit in the data of the newest file's middle record, so that its checksum is wrong. */
export function flipWalRecord(dataDirectory: string): void {
  const directory = join(dataDirectory, "member", "wal");
  const newest = readdirSync(directory)
    .filter((name) => name.endsWith(".wal"))
    .sort()
    .at(-1);
  if (newest === undefined) throw new Error(`${directory} has no WAL`);
  const path = join(directory, newest);
  const wal = readFileSync(path);
  const ends = recordEnds(wal);
  const at = ends[Math.floor(ends.length / 2)];
  if (at === undefined) throw new Error(`${path} has no record`);
  overwrite(path, at, Buffer.of(wal.readUInt8(at) ^ 1));
}
