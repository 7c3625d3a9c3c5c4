/** Reads a snapshot, or a copy of `member/snap/db`. Reads are synchronous, since there is one for each page. */
import { closeSync, fstatSync, openSync, readSync } from "node:fs";
import { DamagedDatabase, headBytes, metaIn, type BoltMeta } from "./bolt-meta.ts";
import {
  bucketsIn,
  corrupt,
  entriesIn,
  entriesOf,
  leavesBelow,
  rootOf,
  type Entry,
  type Leaf,
  type Slice,
} from "./bolt-tree.ts";
import { PageClaims } from "./page-claims.ts";
import { elementBytes, headerBytes, pageKind, u16, u32, u64 } from "./pages.ts";
import { readingAhead } from "./read-ahead.ts";

/** A longer node is read only if its entries need that much, since one changed bit can make it gigabytes long. */
const trustedNodeBytes = 4 * 2 ** 20;

const bytesPerReport = 8 * 2 ** 20;

/** Every method throws DamagedDatabase. */
export interface BoltFile {
  /** Bytes that are cut from the end of the file; 0 unless it was opened with `mayBeCut`. */
  readonly missingBytes: number;
  readonly littleEndian: boolean;
  buckets(): string[];
  /** In the order of the keys; none when there is no such bucket. */
  entries(bucket: string, backwards?: boolean): Generator<Entry, void>;
  /** Like `entries`, but a page that is missing or damaged is left out, with all that is below it. */
  readableEntries(bucket: string, onGap: () => void): Generator<Entry, void>;
  /** The leaves of a bucket in order, for a fast scan. Each is overwritten when the next is read. */
  leaves(bucket: string, claims?: PageClaims): Generator<Leaf, void>;
  /** Reads that follow each other in the file share a system call. */
  read(position: number, length: number): Buffer;
  /**
   * Reads every page in use. bbolt has no checksums for data, so only a hash can show a changed bit in a value.
   * @param except a bucket that the caller checks in another way
   */
  check(except?: string, claims?: PageClaims): void;
  close(): void;
}

export interface BoltOptions {
  /** Open a file that is too short. Reading a page that is missing still throws. */
  readonly mayBeCut?: boolean;
  /** Called now and then with the bytes of all pages that were read, and those of the file. */
  readonly progress?: ((done: number, total: number) => void) | undefined;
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

function boltFile(descriptor: number, { mayBeCut = false, progress }: BoltOptions): BoltFile {
  const read: BoltFile["read"] = (position, length) => readAt(descriptor, position, length);
  const meta = metaIn(read(0, headBytes));
  const { pages, pageBytes } = meta;
  const { size } = fstatSync(descriptor);
  const missingBytes = Math.max(0, pages * pageBytes - size);
  const cut = (): DamagedDatabase =>
    new DamagedDatabase("truncated", `the database file has ${size} of ${pages * pageBytes} bytes`);
  if (missingBytes > 0 && !mayBeCut) throw cut();
  let done = 0;
  let reported = 0;
  const count = (bytes: number): void => {
    done += bytes;
    if (done - reported < bytesPerReport) return;
    reported = done;
    progress?.(Math.min(done, size), size);
  };
  const pageBy = (readBytes: BoltFile["read"], number: number): Slice => {
    const position = number * pageBytes;
    if (number < 2 || number >= pages) throw corrupt(position, "a page is outside of the data");
    if (position + pageBytes > size) throw cut();
    const first = readBytes(position, pageBytes);
    if (first.length < pageBytes) throw cut();
    const length = 1 + u32(meta, first, 12);
    if (Number(u64(meta, first, 0)) !== number || number + length > pages)
      throw corrupt(position, "a page has a wrong header");
    if (position + length * pageBytes > size) throw cut();
    count(length * pageBytes);
    if (length === 1) return { value: first, position };
    if (length * pageBytes > trustedNodeBytes && !fillsNode(meta, first, position, read))
      throw corrupt(position, "a page is longer than its entries");
    return { value: readBytes(position, length * pageBytes), position };
  };
  const source = { ...meta, page: (number: number): Slice => pageBy(read, number) };
  const buckets = (): string[] => bucketsIn(source).map(({ key }) => key.toString("latin1"));
  let readAhead: BoltFile["read"] | undefined;
  return {
    missingBytes,
    littleEndian: meta.littleEndian,
    buckets,
    read: (position, length) => Buffer.from((readAhead ??= readingAhead(descriptor))(position, length)),
    entries: (bucket, backwards) => entriesOf(source, bucket, backwards),
    *readableEntries(bucket, onGap) {
      const root = rootOf(source, bucket);
      if (root === undefined) return;
      for (const leaf of leavesBelow(source, root, false, new PageClaims(), onGap))
        yield* entriesIn(source, leaf, false);
    },
    *leaves(bucket, claims) {
      const root = rootOf(source, bucket);
      if (root === undefined) return;
      const ahead = readingAhead(descriptor);
      yield* leavesBelow({ ...meta, page: (number) => pageBy(ahead, number) }, root, false, claims);
    },
    check(except, claims = new PageClaims()) {
      for (const bucket of buckets().filter((name) => name !== except)) {
        for (const { isBucket } of entriesOf(source, bucket, false, claims)) {
          if (isBucket)
            throw new DamagedDatabase(
              "unknown-format",
              `the database has an unknown format: a bucket inside ${JSON.stringify(bucket)}`,
            );
        }
      }
    },
    close: () => closeSync(descriptor),
  };
}

/** Whether the last entry of a node ends in one of its last two pages, as bbolt allocates them. */
function fillsNode(meta: BoltMeta, first: Buffer, position: number, read: BoltFile["read"]): boolean {
  const bytes = (1 + u32(meta, first, 12)) * meta.pageBytes;
  const count = u16(meta, first, 10);
  if (count === 0 || bytes >= 2 ** 31) return false;
  const at = headerBytes + (count - 1) * elementBytes;
  const element = read(position + at, elementBytes);
  if (element.length < elementBytes) return false;
  const sizesAt = u16(meta, first, 8) === pageKind.leaf ? [4, 8, 12] : [0, 4];
  const end = sizesAt.reduce((sum, offset) => sum + u32(meta, element, offset), at);
  return end <= bytes && end > bytes - 2 * meta.pageBytes;
}
