/** Chooses the form in which a shell's payloads and answers cross its link, and tells the link what they have shown. */
import { gunzipSync } from "node:zlib";
import type { Links } from "./link.ts";
import { blockPieces } from "./payload-blocks.ts";
import { plainPieces, type Payload, type Piece } from "./payload.ts";

/** Less crosses any link in about the time in which the host starts gzip. */
const leastCompressedBytes = 64 << 10;
/** gzip makes what it cannot compress a little longer. */
const mostGrowth = 1.01;

export interface Upload {
  /** As in the frame's header. */
  readonly size: number | "blocks";
  readonly pieces: AsyncIterable<Piece> | readonly Piece[];
}

export class ShellTraffic {
  /** The host has a gzip that works. */
  hasGzip = false;
  #receivedAt = 0;
  readonly #links: Links | undefined;
  readonly #outputLimit: number;

  /** @param links undefined for a shell on this machine @param outputLimit the most bytes of one answer */
  constructor(links: Links | undefined, outputLimit: number) {
    this.#links = links;
    this.#outputLimit = outputLimit;
  }

  mayCompress(payload: Payload | undefined): boolean {
    return this.#links !== undefined && (payload?.length ?? 0) >= leastCompressedBytes;
  }

  upload(payload: Payload | undefined): Upload {
    if (payload === undefined) return { size: 0, pieces: [] };
    if (this.#links === undefined || !this.hasGzip || !this.mayCompress(payload))
      return { size: payload.length, pieces: plainPieces(payload) };
    return { size: "blocks", pieces: blockPieces(payload, this.#links.up) };
  }

  compressesOutput(mostBytes = 0): boolean {
    const fits = mostBytes >= leastCompressedBytes && mostBytes * mostGrowth < this.#outputLimit;
    return fits && this.hasGzip && this.#links?.down.isSlow === true;
  }

  /** @param ms since the previous piece of the payload was written */
  noteSent(bytes: number, ms: number): void {
    this.#links?.up.noteTransfer(bytes, ms);
  }

  /** The time before an answer's first byte is the script's or nobody's, so only later bytes show the rate. */
  noteReceived(bytes: number, isWithinAnswer: boolean): void {
    const now = performance.now();
    if (isWithinAnswer) this.#links?.down.noteTransfer(bytes, now - this.#receivedAt);
    this.#receivedAt = now;
  }

  /** @param ms from sending a frame until the host has reported its beginning */
  noteRoundTrip(ms: number): void {
    this.#links?.up.noteRoundTrip(ms);
    this.#links?.down.noteRoundTrip(ms);
  }
}

/** @throws when the bytes are damaged or cut, or hold more than `mostBytes` */
export const inflated = (compressed: Uint8Array, mostBytes: number): Buffer =>
  gunzipSync(compressed, { maxOutputLength: mostBytes, chunkSize: mostBytes + 1 });
