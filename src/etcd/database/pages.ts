/**
 * Reads an etcd database file (bbolt) from a stream. The file may be gigabytes long, so only those pages are kept that
 * can lead to a small bucket with short, printable keys. Layout: bbolt, internal/common/{page,meta}.go.
 */

/** Numbers in the pages have the byte order of the member's machine. */
export interface Pages {
  readonly littleEndian: boolean;
  readonly pageBytes: number;
  /** Number of the page that lists all buckets. */
  readonly root: bigint;
  /** Kept pages by number, each joined with its overflow pages. */
  readonly kept: ReadonlyMap<bigint, Buffer>;
}

export const pageKind = { branch: 0x01, leaf: 0x02, meta: 0x04, freelist: 0x10 } as const;
export const headerBytes = 16;
export const elementBytes = 16;
export const bucketFlag = 0x01;

export const magic = 0xed0cdaed;
export const metaBytes = 80;
/** Bytes. A database file that etcd has written does not have this many pages to keep. */
const keptLimit = 64 * 2 ** 20;
/** Matches the names of buckets and users and the IDs of members, but not key revisions or lease IDs. */
const readable = /^[\x20-\x7e]{1,255}$/;

/** @throws RangeError when the stream is not an etcd database file */
export async function pagesOf(stream: AsyncIterable<Uint8Array>): Promise<Pages> {
  const sieve = new Sieve();
  for await (const bytes of stream) sieve.push(bytes);
  return sieve.end();
}

export class Sieve {
  readonly #onPage: ((number: number, page: Buffer) => void) | undefined;
  #rest: Buffer = Buffer.alloc(0);
  #size = 0;
  littleEndian = true;
  #next = 0n;
  #root: { readonly page: bigint; readonly transaction: bigint } | undefined;
  readonly #kept = new Map<bigint, Buffer>();
  #keptBytes = 0;
  /** Pages whose overflow pages come next, and their last one. A free page may overlap a page in use. */
  #flowing: { readonly page: bigint; readonly last: bigint }[] = [];

  /** @param onPage called for every page, kept or not */
  constructor(onPage?: (number: number, page: Buffer) => void) {
    this.#onPage = onPage;
  }

  push(bytes: Uint8Array): void {
    const view = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
    this.#rest = this.#rest.length === 0 ? view : Buffer.concat([this.#rest, bytes]);
    if (this.#size === 0) {
      if (this.#rest.length < metaBytes) return;
      this.#begin();
    }
    let at = 0;
    for (; at + this.#size <= this.#rest.length; at += this.#size) this.#see(this.#rest.subarray(at, at + this.#size));
    this.#rest = Buffer.from(this.#rest.subarray(at));
  }

  end(): Pages {
    if (this.#root === undefined) throw new RangeError("this is not an etcd database file");
    return { littleEndian: this.littleEndian, pageBytes: this.#size, root: this.#root.page, kept: this.#kept };
  }

  #begin(): void {
    this.littleEndian = this.#rest.readUInt32LE(headerBytes) === magic;
    this.#size = u32(this, this.#rest, headerBytes + 8);
    const plausible = this.#size >= 512 && this.#size <= 65_536 && (this.#size & (this.#size - 1)) === 0;
    if (u32(this, this.#rest, headerBytes) !== magic || !plausible)
      throw new RangeError("this is not an etcd database file");
  }

  #see(page: Buffer): void {
    const number = this.#next;
    this.#next += 1n;
    if (number < 2n) this.#seeMeta(page);
    this.#onPage?.(Number(number), page);
    for (const flowing of this.#flowing) this.#keep(flowing.page, page);
    this.#flowing = this.#flowing.filter(({ last }) => last > number);
    // Free pages still have their old content and may be kept too. Nothing refers to them, so they are never read.
    if (u64(this, page, 0) !== number || !this.#isOfInterest(page)) return;
    this.#keep(number, page);
    const overflow = u32(this, page, 12);
    if (overflow > 0 && overflow < 256) this.#flowing.push({ page: number, last: number + BigInt(overflow) });
  }

  #seeMeta(page: Buffer): void {
    if (u32(this, page, headerBytes) !== magic) return;
    const [root, transaction] = [u64(this, page, 32), u64(this, page, 64)];
    if (this.#root === undefined || transaction > this.#root.transaction) this.#root = { page: root, transaction };
  }

  #isOfInterest(page: Buffer): boolean {
    const kind = u16(this, page, 8);
    if (u16(this, page, 10) === 0 || (kind !== pageKind.branch && kind !== pageKind.leaf)) return false;
    const leaf = kind === pageKind.leaf;
    const position = headerBytes + u32(this, page, headerBytes + (leaf ? 4 : 0));
    const length = u32(this, page, headerBytes + (leaf ? 8 : 4));
    return position + length <= page.length && readable.test(page.toString("latin1", position, position + length));
  }

  #keep(number: bigint, page: Buffer): void {
    this.#keptBytes += page.length;
    if (this.#keptBytes > keptLimit)
      throw new RangeError("this is not an etcd database file: it has more than 64 MiB of bucket and name pages");
    this.#kept.set(number, Buffer.concat([this.#kept.get(number) ?? Buffer.alloc(0), page]));
  }
}

type ByteOrder = Pick<Pages, "littleEndian">;

export const u16 = ({ littleEndian }: ByteOrder, bytes: Buffer, at: number): number =>
  littleEndian ? bytes.readUInt16LE(at) : bytes.readUInt16BE(at);
export const u32 = ({ littleEndian }: ByteOrder, bytes: Buffer, at: number): number =>
  littleEndian ? bytes.readUInt32LE(at) : bytes.readUInt32BE(at);
export const u64 = ({ littleEndian }: ByteOrder, bytes: Buffer, at: number): bigint =>
  littleEndian ? bytes.readBigUInt64LE(at) : bytes.readBigUInt64BE(at);
