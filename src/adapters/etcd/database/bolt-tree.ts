/** Walks the B+ trees of a bbolt file. Layout: bbolt, bucket.go and internal/common/page.go. */
import { DamagedDatabase } from "./bolt-meta.js";
import { bucketFlag, elementBytes, headerBytes, pageKind, u16, u32, u64 } from "./pages.js";

/** Some bytes of the file, and their offset in it. */
export interface Slice {
  readonly value: Buffer;
  readonly position: number;
}

export interface Entry extends Slice {
  readonly key: Buffer;
  readonly isBucket: boolean;
}

export interface PageSource {
  readonly littleEndian: boolean;
  readonly root: number;
  /** A page together with its overflow pages. */
  page(number: number): Slice;
}

/** Maximum number of pages from the root of a tree to a leaf; a deeper tree has a cycle. */
const deepest = 32;

export const corrupt = (position: number, what: string): DamagedDatabase =>
  new DamagedDatabase("corrupt", `the database file is damaged at byte ${position}: ${what}`);

/** The entries that name the buckets. @throws DamagedDatabase */
export const bucketsIn = (source: PageSource): Entry[] => [...below(source, source.page(source.root), false)];

/** The entries of a bucket by key; none when there is no such bucket. @throws DamagedDatabase */
export function* entriesOf(source: PageSource, name: string, backwards = false): Generator<Entry, void> {
  const bucket = bucketsIn(source).find(({ key }) => key.toString("latin1") === name);
  if (bucket === undefined) return;
  const { value, position, isBucket } = bucket;
  if (!isBucket || value.length < headerBytes) throw corrupt(position, "a bucket has no header");
  const root = Number(u64(source, value, 0));
  // A small bucket has no page of its own: its entries follow the bucket's header.
  const page =
    root === 0 ? { value: value.subarray(headerBytes), position: position + headerBytes } : source.page(root);
  yield* below(source, page, backwards);
}

function* below(source: PageSource, slice: Slice, backwards: boolean, depth = 0): Generator<Entry, void> {
  const { value: page, position } = slice;
  if (page.length < headerBytes || depth > deepest) throw corrupt(position, "a page is missing");
  const [kind, count] = [u16(source, page, 8), u16(source, page, 10)];
  if (kind !== pageKind.leaf && kind !== pageKind.branch) throw corrupt(position, "a page is of an unknown kind");
  if (headerBytes + count * elementBytes > page.length) throw corrupt(position, "a page is truncated");
  for (let index = 0; index < count; index += 1) {
    const at = headerBytes + (backwards ? count - 1 - index : index) * elementBytes;
    if (kind === pageKind.branch) {
      yield* below(source, source.page(Number(u64(source, page, at + 8))), backwards, depth + 1);
      continue;
    }
    const keyAt = at + u32(source, page, at + 4);
    const valueAt = keyAt + u32(source, page, at + 8);
    const end = valueAt + u32(source, page, at + 12);
    if (end > page.length) throw corrupt(position, "a page is truncated");
    const isBucket = (u32(source, page, at) & bucketFlag) !== 0;
    yield {
      key: page.subarray(keyAt, valueAt),
      value: page.subarray(valueAt, end),
      position: position + valueAt,
      isBucket,
    };
  }
}
