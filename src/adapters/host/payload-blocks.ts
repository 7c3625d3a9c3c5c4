/** A large payload as the blocks that scripts/lib/read-payload.sh reads. Each is compressed only where that pays. */
import { createHash } from "node:crypto";
import { gzipIfSmaller } from "../../base/files/gzip-block.ts";
import type { LinkGauge } from "./link.ts";
import { chunksOf, piecesOf, type Payload, type Piece } from "./payload.ts";

/** The host starts up to three processes for each block. */
const blockBytes = 2 << 20;
/** Blocks that are compressed while an earlier one crosses. `chunksOf` has buffers for no more. */
const blocksAhead = 1;
/** It still fills 100 Mbit/s on one core. Higher levels save little more, and take three times as long. */
const level = 6;
const mostSharedBytes = 16 << 20;

/** Undefined for a block that is sent as it is. */
type Compressed = Promise<Uint8Array | undefined>;

/** Hosts that get the same file at about the same time share its newest compressed blocks, by their digests. */
class SharedBlocks {
  readonly #blocks = new Map<string, { readonly compressed: Compressed; bytes: number }>();
  #uploads = 0;

  begin(): void {
    this.#uploads += 1;
  }

  end(): void {
    this.#uploads -= 1;
    if (this.#uploads === 0) this.#blocks.clear();
  }

  compress(block: Uint8Array): Compressed {
    const digest = createHash("sha256").update(block).digest("base64");
    const known = this.#blocks.get(digest);
    if (known !== undefined) return known.compressed;
    const compressed = gzipIfSmaller(block, level).then(
      (bytes) => {
        entry.bytes = bytes?.length ?? 0;
        this.#dropOldest();
        // zlib returns a part of a buffer of the block's size, which would all be kept.
        return bytes && new Uint8Array(bytes);
      },
      // The frame has begun and must be completed, so a block that zlib has no memory for goes as it is.
      () => undefined,
    );
    const entry = { compressed, bytes: 0 };
    this.#blocks.set(digest, entry);
    return compressed;
  }

  #dropOldest(): void {
    let held = [...this.#blocks.values()].reduce((sum, { bytes }) => sum + bytes, 0);
    for (const [digest, { bytes }] of this.#blocks) {
      if (held <= mostSharedBytes) return;
      this.#blocks.delete(digest);
      held -= bytes;
    }
  }
}

const shared = new SharedBlocks();

const line = (text: string): Piece => ({ bytes: Buffer.from(`${text}\n`), payloadBytes: 0 });

/** The link is asked anew for each block, so the choice follows what the upload itself shows of it. */
export async function* blockPieces(payload: Payload, link: Pick<LinkGauge, "isSlow">): AsyncGenerator<Piece> {
  const waiting: { readonly block: Uint8Array; readonly compressed: Compressed | undefined }[] = [];
  async function* sendAllBut(count: number): AsyncGenerator<Piece> {
    for (const { block, compressed } of waiting.splice(0, waiting.length - count)) {
      const smaller = await compressed;
      yield line(smaller === undefined ? `plain ${block.length}` : `gzip ${smaller.length}`);
      yield* piecesOf(smaller ?? block, block.length);
    }
  }
  shared.begin();
  try {
    for await (const block of chunksOf(payload, blockBytes)) {
      waiting.push({ block, compressed: link.isSlow ? shared.compress(block) : undefined });
      yield* sendAllBut(blocksAhead);
    }
    yield* sendAllBut(0);
    yield line("end");
  } finally {
    shared.end();
  }
}
