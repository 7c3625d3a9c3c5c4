/** Reads a snapshot, or a copy of `member/snap/db`. Reads are synchronous, since there is one for each page. */
import { closeSync, fstatSync, openSync, readSync } from "node:fs";
import { DamagedDatabase, headBytes, metaIn } from "./bolt-meta.js";
import { bucketsIn, corrupt, entriesOf, type Entry, type Slice } from "./bolt-tree.js";
import { u32, u64 } from "./pages.js";

/** Every method throws DamagedDatabase. */
export interface BoltFile {
  /** Bytes that are cut from the end of the file; 0 unless it was opened with `mayBeCut`. */
  readonly missingBytes: number;
  buckets(): string[];
  /** In the order of the keys; none when there is no such bucket. */
  entries(bucket: string, backwards?: boolean): Generator<Entry, void>;
  read(position: number, length: number): Buffer;
  /** Reads every page in use. bbolt has no checksums for data, so only a hash can show a changed bit in a value. */
  check(): void;
  close(): void;
}

export interface BoltOptions {
  /** Open a file that is too short. Reading a page that is missing still throws. */
  readonly mayBeCut?: boolean;
}

/** At most `length` bytes of an open file. */
export function readAt(descriptor: number, position: number, length: number): Buffer {
  const bytes = Buffer.allocUnsafe(length);
  return bytes.subarray(0, readSync(descriptor, bytes, 0, length, position));
}

/** @throws DamagedDatabase when the file is too short or has no valid meta page; errors of the file system */
export function openBoltFile(path: string, options: BoltOptions = {}): BoltFile {
  const descriptor = openSync(path, "r");
  try {
    return boltFile(descriptor, options);
  } catch (error) {
    closeSync(descriptor);
    throw error;
  }
}

/** Open a file, call `read`, which must be synchronous, and close the file. */
export function withBoltFile<T>(path: string, read: (file: BoltFile) => T, options?: BoltOptions): T {
  const file = openBoltFile(path, options);
  try {
    return read(file);
  } finally {
    file.close();
  }
}

function boltFile(descriptor: number, { mayBeCut = false }: BoltOptions): BoltFile {
  const read: BoltFile["read"] = (position, length) => readAt(descriptor, position, length);
  const meta = metaIn(read(0, headBytes));
  const { pages, pageBytes } = meta;
  const { size } = fstatSync(descriptor);
  const missingBytes = Math.max(0, pages * pageBytes - size);
  const cut = (): DamagedDatabase =>
    new DamagedDatabase("truncated", `the database file has ${size} of ${pages * pageBytes} bytes`);
  if (missingBytes > 0 && !mayBeCut) throw cut();
  const page = (number: number): Slice => {
    const position = number * pageBytes;
    if (number < 2 || number >= pages) throw corrupt(position, "a page is outside of the data");
    if (position + pageBytes > size) throw cut();
    const first = read(position, pageBytes);
    const length = 1 + u32(meta, first, 12);
    if (Number(u64(meta, first, 0)) !== number || number + length > pages)
      throw corrupt(position, "a page has a wrong header");
    if (position + length * pageBytes > size) throw cut();
    return { value: length === 1 ? first : read(position, length * pageBytes), position };
  };
  const source = { ...meta, page };
  const buckets = (): string[] => bucketsIn(source).map(({ key }) => key.toString("latin1"));
  return {
    missingBytes,
    buckets,
    read,
    entries: (bucket, backwards) => entriesOf(source, bucket, backwards),
    check() {
      for (const bucket of buckets()) {
        let before: Buffer | undefined;
        for (const { key, position, isBucket } of entriesOf(source, bucket)) {
          if (isBucket)
            throw new DamagedDatabase(
              "unknown-format",
              `the database has an unknown format: a bucket inside ${JSON.stringify(bucket)}`,
            );
          if (before !== undefined && before.compare(key) >= 0) throw corrupt(position, "keys are out of order");
          before = key;
        }
      }
    },
    close: () => closeSync(descriptor),
  };
}
