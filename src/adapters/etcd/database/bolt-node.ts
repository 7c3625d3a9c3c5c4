/**
 * Whether bbolt can have written a branch or a leaf. It has no checksums, but only one way to write a node: the header,
 * the elements, and their keys and values in order and without a gap, into as few zeroed pages as they need (node.go,
 * `write` and `spill`). So a changed count, length or offset shows.
 */
import { compareAt } from "./byte-view.ts";
import { bucketFlag, elementBytes, headerBytes, pageKind } from "./pages.ts";

export interface Layout {
  readonly littleEndian: boolean;
  readonly pageBytes: number;
}

/** A key within a node. */
export interface KeyAt {
  readonly node: DataView;
  readonly at: number;
  readonly length: number;
}

/** What a branch says of its child. */
export interface KeyRange {
  readonly first: KeyAt;
  /** All keys are lower than this one. The last child of a tree has no such limit. */
  readonly limit: KeyAt | undefined;
}

export const isLeaf = ({ littleEndian }: Layout, node: DataView): boolean =>
  node.getUint16(8, littleEndian) === pageKind.leaf;

export const countOf = ({ littleEndian }: Layout, node: DataView): number => node.getUint16(10, littleEndian);

export function keyIn(layout: Layout, node: DataView, index: number): KeyAt {
  const element = headerBytes + index * elementBytes;
  const fields = element + (isLeaf(layout, node) ? 4 : 0);
  const at = element + node.getUint32(fields, layout.littleEndian);
  return { node, at, length: node.getUint32(fields + 4, layout.littleEndian) };
}

/**
 * @param node a page with its overflow pages, or the page inside the entry of a small bucket
 * @param range undefined for the top of a tree
 * @returns what is wrong with it
 */
export function faultOfNode(layout: Layout, node: DataView, range?: KeyRange): string | undefined {
  if (node.byteLength < headerBytes) return "a page is missing";
  const kind = node.getUint16(8, layout.littleEndian);
  if (kind !== pageKind.leaf && kind !== pageKind.branch) return "a page is of an unknown kind";
  const count = countOf(layout, node);
  if (headerBytes + count * elementBytes > node.byteLength) return "a page is truncated";
  if (count === 0 && (kind === pageKind.branch || range !== undefined)) return "a page has lost its entries";
  return faultOfEntries(layout, node) ?? (range && faultOfRange(layout, node, range));
}

/** It runs for every key of a file, and so makes no object. */
function faultOfEntries(layout: Layout, node: DataView): string | undefined {
  const { littleEndian, pageBytes } = layout;
  const hasValues = isLeaf(layout, node);
  const elementsEnd = headerBytes + countOf(layout, node) * elementBytes;
  let end = elementsEnd;
  let previousAt = 0;
  let previousLength = 0;
  for (let element = headerBytes; element < elementsEnd; element += elementBytes) {
    const fields = hasValues ? element + 4 : element;
    const keyAt = element + node.getUint32(fields, littleEndian);
    const keyLength = node.getUint32(fields + 4, littleEndian);
    if (keyAt < end) return "the entries of a page overlap";
    const entryEnd = keyAt + keyLength + (hasValues ? node.getUint32(fields + 8, littleEndian) : 0);
    if (entryEnd > node.byteLength) return "a page is truncated";
    if (keyAt > end) return "a page has a gap before an entry";
    if (hasValues && node.getUint32(element, littleEndian) > bucketFlag) return "an entry is of an unknown kind";
    // The first key follows the empty one, which bbolt refuses.
    if (compareBytes(node, previousAt, previousLength, node, keyAt, keyLength) >= 0) return "keys are out of order";
    previousAt = keyAt;
    previousLength = keyLength;
    end = entryEnd;
  }
  if (node.byteLength - end > pageBytes) return "a page is longer than its entries";
  // What a lowered count or length has cut off begins here. Nothing reads the bytes further behind.
  for (let at = end; at < Math.min(end + elementBytes, node.byteLength); at += 1)
    if (node.getUint8(at) !== 0) return "a page goes on behind its last entry";
  return undefined;
}

function faultOfRange(layout: Layout, node: DataView, { first, limit }: KeyRange): string | undefined {
  if (compareKeys(keyIn(layout, node, 0), first) !== 0) return "a page does not begin with the key that leads to it";
  const last = keyIn(layout, node, countOf(layout, node) - 1);
  return limit !== undefined && compareKeys(last, limit) >= 0 ? "keys are out of order" : undefined;
}

const compareKeys = (one: KeyAt, other: KeyAt): number =>
  compareBytes(one.node, one.at, one.length, other.node, other.at, other.length);

function compareBytes(
  one: DataView,
  oneAt: number,
  oneLength: number,
  other: DataView,
  otherAt: number,
  otherLength: number,
): number {
  return compareAt(one, oneAt, other, otherAt, Math.min(oneLength, otherLength)) || oneLength - otherLength;
}
