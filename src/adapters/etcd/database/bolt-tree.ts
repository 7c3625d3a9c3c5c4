/**
 * Walks the B+ trees of a bbolt file. Layout: bbolt, bucket.go and internal/common/page.go. A scan makes no object per
 * key and reads no page twice, so the file's size bounds the work.
 */
import { DamagedDatabase } from "./bolt-meta.ts";
import { countOf, faultOfNode, isLeaf, keyIn, type KeyAt, type KeyRange } from "./bolt-node.ts";
import { viewOf } from "./byte-view.ts";
import { PageClaims } from "./page-claims.ts";
import { bucketFlag, elementBytes, headerBytes, u16, u32, u64 } from "./pages.ts";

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
  if (root !== 0 && value.length > headerBytes) throw corrupt(position, "a bucket has two top pages");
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

/** A page that a branch leads to. */
interface Child extends KeyRange {
  readonly number: number;
  readonly depth: number;
}

/**
 * The leaves of a tree in order. No page is read twice, so the work is bounded by the size of the file. No page is
 * needed after the next one was asked for, so the source may use one buffer for all.
 * @param onGap with it, a damaged page below the top is left out, with all that is below it
 * @throws DamagedDatabase
 */
export function* leavesBelow(
  source: PageSource,
  root: Slice,
  backwards = false,
  claims = new PageClaims(),
  onGap?: () => void,
): Generator<Leaf, void> {
  const waiting: Child[] = [];
  let leafDepth: number | undefined;
  /** @returns undefined for a branch, whose children then wait */
  const enter = ({ value, position }: Slice, child?: Child): Leaf | undefined => {
    const isInline = position % source.pageBytes !== 0;
    if (!isInline && !claims.claim(position / source.pageBytes, Math.ceil(value.length / source.pageBytes)))
      throw corrupt(position, "a page is referred to twice, as in a cycle of pages");
    const view = viewOf(value);
    const fault = faultOfNode(source, view, child);
    if (fault !== undefined) throw corrupt(position, fault);
    const depth = child?.depth ?? 0;
    if (isLeaf(source, view)) {
      leafDepth ??= depth;
      if (depth !== leafDepth) throw corrupt(position, "a page is on the wrong level of its tree");
      return { value, position, view };
    }
    const children = childrenOf(source, viewOf(Buffer.from(value)), depth + 1, child?.limit);
    for (const one of backwards ? children : children.reverse()) waiting.push(one);
    return undefined;
  };
  const top = enter(root);
  if (top !== undefined) yield top;
  for (let child = waiting.pop(); child !== undefined; child = waiting.pop()) {
    let leaf: Leaf | undefined;
    try {
      leaf = enter(source.page(child.number), child);
    } catch (error) {
      if (onGap === undefined || !(error instanceof DamagedDatabase)) throw error;
      onGap();
    }
    if (leaf !== undefined) yield leaf;
  }
}

function childrenOf(source: PageSource, branch: DataView, depth: number, limit: KeyAt | undefined): Child[] {
  const keys = Array.from({ length: countOf(source, branch) }, (_, index) => keyIn(source, branch, index));
  return keys.map((first, index) => {
    const number = Number(branch.getBigUint64(headerBytes + index * elementBytes + 8, source.littleEndian));
    return { number, depth, first, limit: keys[index + 1] ?? limit };
  });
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
