/** Cuts a streamed bbolt file into pages, and delivers bytes that were asked for when they come by. */

interface Wanted {
  /** The offset behind the last byte, in the page that has this byte. */
  readonly end: number;
  readonly length: number;
  readonly use: (bytes: Buffer) => void;
}

export class PageStream {
  readonly pageBytes: number;
  readonly #onPage: (number: number, page: Buffer) => void;
  #rest: Buffer = Buffer.alloc(0);
  #number = -1;
  #page: Buffer = Buffer.alloc(0);
  #previous: Buffer = Buffer.alloc(0);
  /** By the number of the page that has their last byte. */
  readonly #wanted = new Map<number, Wanted[]>();

  constructor(pageBytes: number, onPage: (number: number, page: Buffer) => void) {
    this.pageBytes = pageBytes;
    this.#onPage = onPage;
  }

  push(chunk: Buffer): void {
    const bytes = this.#rest.length === 0 ? chunk : Buffer.concat([this.#rest, chunk]);
    let at = 0;
    for (; at + this.pageBytes <= bytes.length; at += this.pageBytes)
      this.#turnTo(bytes.subarray(at, at + this.pageBytes));
    this.#rest = Buffer.from(bytes.subarray(at));
  }

  /**
   * Calls `use` as soon as the bytes are there: at once when they end in the present page, and never when they are
   * behind the end of the stream or before the present page.
   * @param position the offset in the file
   * @param length at least one byte, and at most one page
   */
  read(position: number, length: number, use: (bytes: Buffer) => void): void {
    const number = Math.floor((position + length - 1) / this.pageBytes);
    const wanted = { end: position + length - number * this.pageBytes, length, use };
    if (number === this.#number) this.#deliver(wanted);
    if (number <= this.#number) return;
    const waiting = this.#wanted.get(number) ?? [];
    waiting.push(wanted);
    this.#wanted.set(number, waiting);
  }

  #turnTo(page: Buffer): void {
    this.#previous = this.#page;
    this.#page = page;
    this.#number += 1;
    for (const wanted of this.#wanted.get(this.#number) ?? []) this.#deliver(wanted);
    this.#wanted.delete(this.#number);
    this.#onPage(this.#number, page);
  }

  #deliver({ end, length, use }: Wanted): void {
    if (end >= length) use(this.#page.subarray(end - length, end));
    else use(Buffer.concat([this.#previous.subarray(end - length), this.#page], length));
  }
}
