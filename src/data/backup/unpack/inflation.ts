/**
 * Notices early that an archive unpacks to far more than it can hold. A database may be packed a thousandfold, since its
 * values may be zeros. Of the rest, only the preallocated ends of write-ahead logs are, with 64 MB each.
 */
import { DamagedDatabase, metaIn } from "../../../adapters/etcd/database/bolt-meta.ts";
import { mebibyte } from "../../../base/files/bounded-file.ts";
import { Unusable } from "./found-file.ts";

const freeBytes = 512 * mebibyte;
const mostRatio = 200;
/** Longer than any value, and than the step by which a database file grows. */
const longestZeros = 64 * mebibyte;
const zeros = Buffer.alloc(4096);

export class Inflation {
  #packed = 0;
  #unpacked = 0;
  #ofDatabases = 0;

  /** @throws Unusable */
  add(packed: number, unpacked: number): void {
    this.#packed += packed;
    this.#unpacked += unpacked;
    if (this.#unpacked - this.#ofDatabases <= freeBytes + mostRatio * this.#packed) return;
    throw new Unusable(
      `unpacks to more than ${mostRatio} times its size, and that is no database`,
      "check where it is from; if it is right, unpack it yourself, and name the snapshot or the data directory",
    );
  }

  /** Passes a file on, and exempts the pages that it declares, if it is a database. */
  async *exemptingPages(head: Buffer, content: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
    let declared = declaredBytes(head);
    let zerosInRow = 0;
    for await (const chunk of content) {
      zerosInRow = declared > 0 && isZeros(chunk) ? zerosInRow + chunk.length : 0;
      if (zerosInRow <= longestZeros) this.#ofDatabases += Math.min(declared, chunk.length);
      declared = Math.max(0, declared - chunk.length);
      yield chunk;
    }
  }
}

function declaredBytes(head: Buffer): number {
  try {
    const { pages, pageBytes } = metaIn(head);
    return pages * pageBytes;
  } catch (error) {
    if (error instanceof DamagedDatabase) return 0;
    throw error;
  }
}

function isZeros(chunk: Buffer): boolean {
  for (let start = 0; start < chunk.length; start += zeros.length) {
    const part = chunk.subarray(start, start + zeros.length);
    if (!part.equals(zeros.subarray(0, part.length))) return false;
  }
  return true;
}
