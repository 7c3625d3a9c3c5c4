/** Parses the output of the shell loop: the announcement, then one answer per frame. Memory use is limited. */

export interface RawAnswer {
  readonly id: number;
  /** Exit status of the script; "skip" when an earlier frame of its chain failed. */
  readonly status: number | "skip";
  readonly stdout: Buffer;
}

export type OutputEvent = { readonly ready: true; readonly pid: number; readonly hasGzip?: true } | RawAnswer;

/** Parses standard output. Text before the announcement is from the login shell and is kept for error messages. */
export class OutputReader {
  chatter = "";
  private buffer: Buffer = Buffer.alloc(0);
  /** Unused memory right after the buffer. */
  private room: Buffer = Buffer.alloc(0);
  private scanned = 0;
  private ready = false;
  private readonly nonce: string;
  private readonly limit: number;

  /** @param limit maximum size of an incomplete answer, in bytes */
  constructor(nonce: string, limit: number) {
    this.nonce = nonce;
    this.limit = limit;
  }

  /** Whether a part of an answer has come, and its end has not. */
  get isWithinAnswer(): boolean {
    return this.ready && this.buffer.length > 0;
  }

  /** Events that this chunk completes. @throws RangeError when an answer is too long or malformed */
  push(chunk: Uint8Array): OutputEvent[] {
    this.append(chunk);
    const events: OutputEvent[] = [];
    for (;;) {
      const event = this.ready ? this.answer() : this.announcement();
      if (event === undefined) break;
      events.push(event);
    }
    if (this.buffer.length > (this.ready ? this.limit : 65_536)) throw new RangeError("too much output");
    return events;
  }

  /** The memory grows by doubling, so that a large answer is not copied again for every chunk. */
  private append(chunk: Uint8Array): void {
    const length = this.buffer.length + chunk.length;
    if (chunk.length > this.room.length) {
      const larger = Buffer.allocUnsafeSlow(2 * length);
      this.room = larger.subarray(this.buffer.copy(larger));
    }
    this.room.set(chunk);
    this.buffer = Buffer.from(this.room.buffer, this.room.byteOffset - this.buffer.length, length);
    this.room = this.room.subarray(chunk.length);
  }

  private announcement(): OutputEvent | undefined {
    const mark = `${this.nonce} ready `;
    const start = this.buffer.indexOf(mark);
    const end = start < 0 ? -1 : this.buffer.indexOf("\n", start);
    this.chatter = this.buffer
      .subarray(0, start < 0 ? undefined : start)
      .toString("utf8")
      .trim();
    if (end < 0) return undefined;
    const [pid, gzip] = this.buffer.toString("latin1", start + mark.length, end).split(" ");
    this.cut(end + 1);
    this.ready = true;
    return { ready: true, pid: Number(pid), ...(gzip === "gzip" && { hasGzip: true }) };
  }

  private answer(): RawAnswer | undefined {
    const mark = `\n${this.nonce} `;
    const start = this.buffer.indexOf(mark, Math.max(0, this.scanned - mark.length));
    const end = start < 0 ? -1 : this.buffer.indexOf("\n", start + mark.length);
    this.scanned = start < 0 ? this.buffer.length : start;
    if (end < 0) return undefined;
    const trailer = this.buffer.subarray(start + mark.length, end).toString("latin1");
    const parts = /^(\d{1,9}) (\d{1,3}|skip)$/.exec(trailer);
    if (parts === null) throw new RangeError("an answer ends with an unknown trailer");
    const answer = {
      id: Number(parts[1]),
      status: parts[2] === "skip" ? ("skip" as const) : Number(parts[2]),
      stdout: this.buffer.subarray(0, start),
    };
    this.cut(end + 1);
    return answer;
  }

  private cut(at: number): void {
    this.buffer = this.buffer.subarray(at);
    this.scanned = 0;
  }
}

/** Parses standard error, where a marker follows the output of each frame. Only the last 64 KiB are kept. */
export class ErrorReader {
  /** Output since the last marker; before the first one, everything that ssh, sudo and the login shell printed. */
  pending = "";
  private static readonly keep = 65_536;
  private readonly nonce: string;

  constructor(nonce: string) {
    this.nonce = nonce;
  }

  push(chunk: Uint8Array): { readonly id: number; readonly stderr: string }[] {
    this.pending += Buffer.from(chunk).toString("utf8");
    const found: { id: number; stderr: string }[] = [];
    const marker = new RegExp(`${this.nonce} (\\d{1,9})\\n`);
    for (let match = marker.exec(this.pending); match !== null; match = marker.exec(this.pending)) {
      found.push({ id: Number(match[1]), stderr: this.pending.slice(0, match.index) });
      this.pending = this.pending.slice(match.index + match[0].length);
    }
    this.pending = this.pending.slice(-ErrorReader.keep);
    return found;
  }
}
