/**
 * Changes a few entries of a bbolt file in a time that does not depend on its size. As in a transaction of bbolt, new
 * pages follow the old ones, and a new meta page leads to them. It names no list of free pages, as etcd's own files
 * do not: bbolt then finds the free pages when it opens the file.
 */
import { closeSync, ftruncateSync, openSync, writeSync } from "node:fs";
import { readAt } from "./bolt-file.ts";
import { headBytes, metaChecksum, metaIn, type BoltMeta } from "./bolt-meta.ts";
import { faultOfNode } from "./bolt-node.ts";
import { corrupt } from "./bolt-tree.ts";
import type { Pair } from "./bolt-writer.ts";
import { viewOf } from "./byte-view.ts";
import { bucketFlag, elementBytes, headerBytes, magic, pageKind, u16, u32, u64 } from "./pages.ts";

export interface BoltPatch {
  /** The new content of small buckets, sorted by key. */
  readonly replaced: Readonly<Record<string, readonly Pair[]>>;
  /** By bucket: a few sorted entries whose keys are higher than all keys in it. */
  readonly appended?: Readonly<Record<string, Pair | readonly Pair[]>>;
}

/** In a branch, `value` is the number of the child's page. */
type Element = Pair & { readonly flags: number };

const noFreelist = 2n ** 64n - 1n;

/** The file is not synced. @throws DamagedDatabase; errors of the file system */
export function patchBoltFile(path: string, { replaced, appended = {} }: BoltPatch): void {
  const descriptor = openSync(path, "r+");
  try {
    const file = new GrowingFile(descriptor);
    const buckets = new Map(
      file.leavesBelow(file.page(file.meta.root)).map((one) => [one.key.toString("latin1"), one]),
    );
    const setBucket = (name: string, root: Buffer): void => {
      const value = Buffer.concat([root], headerBytes);
      buckets.set(name, { key: Buffer.from(name, "latin1"), value, flags: bucketFlag });
    };
    for (const [name, pairs] of Object.entries(replaced))
      setBucket(name, file.addNode(pageKind.leaf, pairs.map(plain)));
    for (const [name, pairs] of Object.entries(appended))
      setBucket(name, file.addToLastLeaf(file.rootOf(buckets.get(name)), [pairs].flat().map(plain)));
    const sorted = [...buckets.values()].sort((one, other) => one.key.compare(other.key));
    file.commit(file.addNode(pageKind.leaf, sorted));
  } finally {
    closeSync(descriptor);
  }
}

const plain = ({ key, value }: Pair): Element => ({ key, value, flags: 0 });

/** Page numbers are passed on as their eight bytes. */
class GrowingFile {
  readonly meta: BoltMeta;
  readonly #descriptor: number;
  #pages: number;

  constructor(descriptor: number) {
    this.#descriptor = descriptor;
    this.meta = metaIn(readAt(descriptor, 0, headBytes));
    this.#pages = this.meta.pages;
  }

  page(number: number): Buffer {
    const { pageBytes } = this.meta;
    const position = number * pageBytes;
    const header = readAt(this.#descriptor, position, headerBytes);
    if (header.length < headerBytes || Number(u64(this.meta, header, 0)) !== number)
      throw corrupt(position, "a page has a wrong header");
    const node = readAt(this.#descriptor, position, (1 + u32(this.meta, header, 12)) * pageBytes);
    const fault = faultOfNode(this.meta, viewOf(node));
    if (fault !== undefined) throw corrupt(position, fault);
    return node;
  }

  /** A small bucket has its page inside its entry. */
  rootOf(bucket: Element | undefined): Buffer {
    if (bucket === undefined) return Buffer.alloc(headerBytes);
    const root = Number(u64(this.meta, bucket.value, 0));
    return root === 0 ? bucket.value.subarray(headerBytes) : this.page(root);
  }

  leavesBelow(page: Buffer): Element[] {
    const elements = this.#elementsOf(page);
    return this.#isBranch(page) ? elements.flatMap((child) => this.leavesBelow(this.#childOf(child))) : elements;
  }

  /** Writes the pages from this one to its last leaf anew. @returns the page that replaces this one */
  addToLastLeaf(page: Buffer, added: readonly Element[]): Buffer {
    const elements = this.#elementsOf(page);
    const last = elements.at(-1);
    if (!this.#isBranch(page) || last === undefined) return this.addNode(pageKind.leaf, [...elements, ...added]);
    const value = this.addToLastLeaf(this.#childOf(last), added);
    return this.addNode(pageKind.branch, [...elements.slice(0, -1), { ...last, value }]);
  }

  addNode(kind: number, elements: readonly Element[]): Buffer {
    const { pageBytes } = this.meta;
    const isLeaf = kind === pageKind.leaf;
    const heads: Buffer[] = [];
    const data: Buffer[] = [];
    // An element counts the place of its key from itself.
    let distance = elements.length * elementBytes;
    for (const { key, value, flags } of elements) {
      const sizes = isLeaf ? [flags, distance, key.length, value.length] : [distance, key.length];
      heads.push(...sizes.map((size) => this.#bytesOf(size, 4)), ...(isLeaf ? [] : [value]));
      data.push(key, ...(isLeaf ? [value] : []));
      distance += key.length + (isLeaf ? value.length : 0) - elementBytes;
    }
    const body = Buffer.concat([...heads, ...data]);
    const count = Math.ceil((headerBytes + body.length) / pageBytes);
    const header = this.#header(this.#pages, kind, elements.length, count - 1);
    this.#write(this.#pages, Buffer.concat([header, body], count * pageBytes));
    this.#pages += count;
    return header.subarray(0, 8);
  }

  commit(root: Buffer): void {
    const { pageBytes } = this.meta;
    const transaction = this.meta.transaction + 1n;
    const number = Number(transaction % 2n);
    const fields = Buffer.concat([
      this.#header(number, pageKind.meta, 0, 0),
      ...[magic, 2, pageBytes, 0].map((field) => this.#bytesOf(field, 4)),
      root,
      ...[0, noFreelist, this.#pages, transaction].map((field) => this.#bytesOf(field, 8)),
    ]);
    this.#write(number, Buffer.concat([fields, this.#bytesOf(metaChecksum(fields), 8)], pageBytes));
    ftruncateSync(this.#descriptor, this.#pages * pageBytes);
  }

  #isBranch(page: Buffer): boolean {
    return u16(this.meta, page, 8) === pageKind.branch;
  }

  #childOf({ value }: Element): Buffer {
    return this.page(Number(u64(this.meta, value, 0)));
  }

  #elementsOf(page: Buffer): Element[] {
    return Array.from({ length: u16(this.meta, page, 10) }, (_, index): Element => {
      const element = page.subarray(headerBytes + index * elementBytes);
      const field = (position: number): number => u32(this.meta, element, 4 * position);
      if (this.#isBranch(page))
        return { flags: 0, key: element.subarray(field(0), field(0) + field(1)), value: element.subarray(8, 16) };
      const valueAt = field(1) + field(2);
      const value = element.subarray(valueAt, valueAt + field(3));
      return { flags: field(0), key: element.subarray(field(1), valueAt), value };
    });
  }

  #header(number: number, kind: number, elements: number, overflow: number): Buffer {
    const counts = [this.#bytesOf(elements, 2), this.#bytesOf(overflow, 4)];
    return Buffer.concat([this.#bytesOf(number, 8), this.#bytesOf(kind, 2), ...counts]);
  }

  #bytesOf(number: number | bigint, length: number): Buffer {
    const bytes = Buffer.alloc(8);
    bytes.writeBigUInt64BE(BigInt(number));
    const used = bytes.subarray(8 - length);
    return this.meta.littleEndian ? used.reverse() : used;
  }

  #write(number: number, bytes: Buffer): void {
    const position = number * this.meta.pageBytes;
    for (let done = 0; done < bytes.length;)
      done += writeSync(this.#descriptor, bytes, done, bytes.length - done, position + done);
  }
}
