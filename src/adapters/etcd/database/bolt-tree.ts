/**
 * Walks the B+ trees of a bbolt file. Layout: bbolt, bucket.go and internal/common/page.go. A scan makes no object per
 * key and reads no page twice, so the file's size bounds the work.
 */
import { DamagedDatabase } from "./bolt-meta.js";
import { viewOf } from "./byte-view.js";
import { PageClaims } from "./page-claims.js";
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

/** A page whose entries all lie inside of it. */
export interface Leaf extends Slice {
  readonly view: DataView;
}

export interface PageSource {
  readonly littleEndian: boolean;
  readonly pageBytes: number;
  readonly root: number;
  /** A page together with its overflow pages. */
  page(number: number): Slice;
}

/** etcd has about a dozen. */
const mostBuckets = 1_024;

export const corrupt = (position: number, what: string): DamagedDatabase =>
  new DamagedDatabase("corrupt", `the database file is damaged at byte ${position}: ${what}`);

/** @param what such as "a lease" @throws DamagedDatabase for any error of `decode` */
export function decoded<T>({ value, position }: Slice, what: string, decode: (value: Buffer) => T): T {
  try {
    return decode(value);
  } catch {
    throw corrupt(position, `${what} cannot be decoded`);
  }
}

/** The entries that name the buckets. @throws DamagedDatabase */
export function bucketsIn(source: PageSource): Entry[] {
  const buckets: Entry[] = [];
  for (const leaf of leavesBelow(source, source.page(source.root))) {
    for (const entry of entriesIn(source, leaf, false)) buckets.push(entry);
    if (buckets.length > mostBuckets)
      throw new DamagedDatabase("not-a-database", `it has more than ${mostBuckets} buckets, so it is not of etcd`);
  }
  return buckets;
}

/** The top of a bucket's tree; undefined when there is no such bucket. @throws DamagedDatabase */
export function rootOf(source: PageSource, name: string): Slice | undefined {
  const bucket = bucketsIn(source).find(({ key }) => key.toString("latin1") === name);
  if (bucket === undefined) return undefined;
  const { value, position, isBucket } = bucket;
  if (!isBucket || value.length < headerBytes) throw corrupt(position, "a bucket has no header");
  const root = Number(u64(source, value, 0));
  // A small bucket has no page of its own: its entries follow the bucket's header.
  return root === 0 ? { value: value.subarray(headerBytes), position: position + headerBytes } : source.page(root);
}

/** The entries of a bucket by key; none when there is no such bucket. @throws DamagedDatabase */
export function* entriesOf(
  source: PageSource,
  name: string,
  backwards = false,
  claims?: PageClaims,
): Generator<Entry, void> {
  const root = rootOf(source, name);
  if (root === undefined) return;
  for (const leaf of leavesBelow(source, root, backwards, claims)) yield* entriesIn(source, leaf, backwards);
}

/**
 * The leaves of a tree in order. No page is read twice, so the work is bounded by the size of the file. No page is
 * needed after the next one was asked for, so the source may use one buffer for all.
 * @throws DamagedDatabase
 */
export function* leavesBelow(
  source: PageSource,
  root: Slice,
  backwards = false,
  claims = new PageClaims(),
): Generator<Leaf, void> {
  const waiting: number[] = [];
  for (let node = root; ;) {
    const { value: page, position } = node;
    if (page.length < headerBytes) throw corrupt(position, "a page is missing");
    const isInline = position % source.pageBytes !== 0;
    if (!isInline && !claims.claim(position / source.pageBytes, Math.ceil(page.length / source.pageBytes)))
      throw corrupt(position, "a page is referred to twice, as in a cycle of pages");
    const view = viewOf(page);
    const kind = view.getUint16(8, source.littleEndian);
    const count = view.getUint16(10, source.littleEndian);
    if (kind !== pageKind.leaf && kind !== pageKind.branch) throw corrupt(position, "a page is of an unknown kind");
    if (headerBytes + count * elementBytes > page.length) throw corrupt(position, "a page is truncated");
    if (kind === pageKind.leaf) {
      const leaf = { value: page, position, view };
      demandApart(source, leaf, count);
      yield leaf;
    } else {
      for (let index = 0; index < count; index += 1) {
        const at = headerBytes + (backwards ? index : count - 1 - index) * elementBytes;
        waiting.push(Number(u64(source, page, at + 8)));
      }
    }
    const next = waiting.pop();
    if (next === undefined) return;
    node = source.page(next);
  }
}

/** bbolt writes the entries of a leaf one after the other. */
function demandApart({ littleEndian }: PageSource, { value: page, position, view }: Leaf, count: number): void {
  const elementsEnd = headerBytes + count * elementBytes;
  let end = elementsEnd;
  for (let at = headerBytes; at < elementsEnd; at += elementBytes) {
    const keyAt = at + view.getUint32(at + 4, littleEndian);
    if (keyAt < end) throw corrupt(position, "the entries of a page overlap");
    end = keyAt + view.getUint32(at + 8, littleEndian) + view.getUint32(at + 12, littleEndian);
    if (end > page.length) throw corrupt(position, "a page is truncated");
  }
}

export function* entriesIn(
  source: Pick<PageSource, "littleEndian">,
  { value: page, position }: Slice,
  backwards: boolean,
): Generator<Entry, void> {
  const count = u16(source, page, 10);
  for (let index = 0; index < count; index += 1) {
    const at = headerBytes + (backwards ? count - 1 - index : index) * elementBytes;
    const keyAt = at + u32(source, page, at + 4);
    const valueAt = keyAt + u32(source, page, at + 8);
    yield {
      key: page.subarray(keyAt, valueAt),
      value: page.subarray(valueAt, valueAt + u32(source, page, at + 12)),
      position: position + valueAt,
      isBucket: (u32(source, page, at) & bucketFlag) !== 0,
    };
  }
}
