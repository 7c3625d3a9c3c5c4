/**
 * Reads an etcd database file (bbolt) from a stream. The file may be gigabytes long, so only those pages are kept that
 * can lead to another bucket than `key`. Layout: bbolt, internal/common/{page,meta}.go.
 */
import { PageStream } from "./page-stream.ts";

/** Numbers in the pages have the byte order of the member's machine. */
export interface Pages {
  readonly littleEndian: boolean;
  readonly pageBytes: number;
  /** Number of the page that lists all buckets. */
  readonly root: bigint;
  /** Kept pages by number, each followed by its overflow pages. */
  readonly kept: ReadonlyMap<number, readonly Buffer[]>;
}

export const pageKind = { branch: 0x01, leaf: 0x02, meta: 0x04, freelist: 0x10 } as const;
export const headerBytes = 16;
export const elementBytes = 16;
export const bucketFlag = 0x01;

export const magic = 0xed0cdaed;
export const metaBytes = 80;
/** Bytes. A database file that etcd has written does not have this many pages with names. */
const keptLimit = 64 * 2 ** 20;
/** Matches the names of buckets and users and the IDs of members, but not key revisions or lease IDs. */
const readable = /^[\x20-\x7e]+$/;
/** Bytes of other pages, such as those of leases. A bucket with more cannot be read from the stream. */
const othersLimit = 32 * 2 ** 20;
const longestName = 255;
/** A kept node has at most this many pages after its first. */
const mostOverflow = 255;

/** @throws RangeError when the stream is not an etcd database file */
export async function pagesOf(stream: AsyncIterable<Uint8Array>): Promise<Pages> {
  const sieve = new Sieve();
  for await (const bytes of stream) sieve.push(bytes);
  return sieve.end();
}

/** A page that begins a branch or a leaf. A free page still has its old content, but nothing refers to it. */
export interface StreamedNode {
  readonly number: number;
  readonly isLeaf: boolean;
  /** Number of its entries, whose list may go on in its overflow pages. */
  readonly count: number;
}

export class Sieve {
  readonly #onNode: ((node: StreamedNode, stream: PageStream) => void) | undefined;
  /** The first bytes, until they tell the size of a page. */
  #head: Buffer = Buffer.alloc(0);
  #stream: PageStream | undefined;
  littleEndian = true;
  #root: { readonly page: bigint; readonly transaction: bigint } | undefined;
  readonly #kept = new Map<number, Buffer[]>();
  #keptBytes = 0;
  #othersBytes = 0;
  /** The last page of each kept node that has not ended. A free page may overlap a page in use. */
  readonly #flowing = new Map<number, number>();

  /** @param onNode called for every node, kept or not */
  constructor(onNode?: (node: StreamedNode, stream: PageStream) => void) {
    this.#onNode = onNode;
  }

  push(bytes: Uint8Array): void {
    if (this.#stream !== undefined) return this.#stream.push(Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length));
    this.#head = Buffer.concat([this.#head, bytes]);
    if (this.#head.length < metaBytes) return;
    this.#stream = this.#begin();
    this.#stream.push(this.#head);
  }

  end(): Pages {
    if (this.#root === undefined || this.#stream === undefined)
      throw new RangeError("this is not an etcd database file");
    const { pageBytes } = this.#stream;
    return { littleEndian: this.littleEndian, pageBytes, root: this.#root.page, kept: this.#kept };
  }

  #begin(): PageStream {
    this.littleEndian = this.#head.readUInt32LE(headerBytes) === magic;
    const size = u32(this, this.#head, headerBytes + 8);
    const plausible = size >= 512 && size <= 65_536 && (size & (size - 1)) === 0;
    if (u32(this, this.#head, headerBytes) !== magic || !plausible)
      throw new RangeError("this is not an etcd database file");
    const stream: PageStream = new PageStream(size, (number, page) => this.#see(stream, number, page));
    return stream;
  }

  #see(stream: PageStream, number: number, page: Buffer): void {
    if (number < 2) return this.#seeMeta(page);
    for (const [first, last] of this.#flowing) {
      this.#keep(first, page);
      if (last === number) this.#flowing.delete(first);
    }
    const kind = u16(this, page, 8);
    if ((kind !== pageKind.leaf && kind !== pageKind.branch) || Number(u64(this, page, 0)) !== number) return;
    const node = { number, isLeaf: kind === pageKind.leaf, count: u16(this, page, 10) };
    this.#onNode?.(node, stream);
    this.#keepUnlessChanges(stream, node, page);
  }

  #seeMeta(page: Buffer): void {
    if (u32(this, page, headerBytes) !== magic) return;
    const transaction = u64(this, page, 64);
    if (this.#root === undefined || transaction > this.#root.transaction)
      this.#root = { page: u64(this, page, 32), transaction };
  }

  /** Judges a node by its first key. */
  #keepUnlessChanges(stream: PageStream, { number, isLeaf, count }: StreamedNode, page: Buffer): void {
    if (count === 0) return this.#keep(number, page.subarray(0, headerBytes + elementBytes));
    const keyAt = headerBytes + u32(this, page, headerBytes + (isLeaf ? 4 : 0));
    const length = u32(this, page, headerBytes + (isLeaf ? 8 : 4));
    const overflow = u32(this, page, 12);
    if (length === 0 || length > longestName || overflow > mostOverflow) return;
    if (keyAt + length > (1 + overflow) * page.length) return;
    let isWanted: boolean | undefined;
    // Behind a long list of entries, the first key is in a later page. The node is kept until that shows.
    stream.read(number * page.length + keyAt, length, (key) => {
      isWanted = this.#admit(key, (1 + overflow) * page.length);
      if (!isWanted) this.#drop(number);
    });
    if (isWanted === false) return;
    this.#keep(number, page);
    if (overflow > 0) this.#flowing.set(number, number + overflow);
  }

  #admit(firstKey: Buffer, nodeBytes: number): boolean {
    if (isRevision(firstKey)) return false;
    if (readable.test(firstKey.toString("latin1"))) return true;
    if (this.#othersBytes + nodeBytes > othersLimit) return false;
    this.#othersBytes += nodeBytes;
    return true;
  }

  #keep(number: number, page: Buffer): void {
    this.#keptBytes += page.length;
    if (this.#keptBytes - this.#othersBytes > keptLimit)
      throw new RangeError("this is not an etcd database file: it has more than 64 MiB of bucket and name pages");
    this.#kept.set(number, [...(this.#kept.get(number) ?? []), Buffer.from(page)]);
  }

  #drop(number: number): void {
    for (const page of this.#kept.get(number) ?? []) this.#keptBytes -= page.length;
    this.#kept.delete(number);
    this.#flowing.delete(number);
  }
}

/** Two numbers of 64 bits with "_" between them, and "t" behind them for a deletion. */
const isRevision = (key: Buffer): boolean =>
  (key.length === 17 || key.length === 18) && key[0] === 0 && key[8] === 0x5f;

type ByteOrder = Pick<Pages, "littleEndian">;

export const u16 = ({ littleEndian }: ByteOrder, bytes: Buffer, at: number): number =>
  littleEndian ? bytes.readUInt16LE(at) : bytes.readUInt16BE(at);
export const u32 = ({ littleEndian }: ByteOrder, bytes: Buffer, at: number): number =>
  littleEndian ? bytes.readUInt32LE(at) : bytes.readUInt32BE(at);
export const u64 = ({ littleEndian }: ByteOrder, bytes: Buffer, at: number): bigint =>
  littleEndian ? bytes.readBigUInt64LE(at) : bytes.readBigUInt64BE(at);
