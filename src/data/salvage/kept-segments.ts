/** The segments of WALs that were fetched from other machines, so that a later reading fetches only what is new. */
import { randomUUID } from "node:crypto";
import { createReadStream } from "node:fs";
import { appendFile, statfs, truncate } from "node:fs/promises";
import { dirname, join } from "node:path";
import { buffer } from "node:stream/consumers";
import { workFolder, type WorkFolder } from "../../base/files/work-folder.ts";
import type { RemoteSegment, SegmentCopies } from "./order.ts";

/** So many kept bytes are fetched again and compared. Records have checksums of the whole log before them. */
const overlapBytes = 4_096;

/** Older segments must not take the room for two copies of a database, of which etcd recommends at most 8 GiB. */
const roomForDatabases = 16 * 2 ** 30;

interface Kept {
  readonly path: string;
  /** Bytes that were fetched. */
  length: number;
  /** Bytes that etcd will not change, since they are whole records. */
  final: number;
}

export class KeptSegments implements SegmentCopies {
  readonly #segments = new Map<string, Kept>();
  #directory: Promise<WorkFolder> | undefined;

  async *stream(segment: RemoteSegment): AsyncGenerator<Uint8Array> {
    const kept = await this.#confirmed(segment);
    this.#segments.set(segment.key, kept);
    if (kept.length > 0) yield* createReadStream(kept.path, { highWaterMark: 1 << 20 });
    const { bavail, bsize } = await statfs(dirname(kept.path));
    let hasRoom = segment.isNewest || bavail * bsize > roomForDatabases;
    for await (const bytes of segment.streamFrom(kept.length)) {
      // What this machine has no room for is fetched again.
      hasRoom &&= await appendFile(kept.path, bytes, { mode: 0o600 }).then(
        () => true,
        () => false,
      );
      if (hasRoom) kept.length += bytes.length;
      yield bytes;
    }
  }

  keep(key: string, bytes: number): void {
    const kept = this.#segments.get(key);
    if (kept !== undefined) kept.final = Math.min(bytes, kept.length);
  }

  async close(): Promise<void> {
    const directory = this.#directory;
    this.#directory = undefined;
    this.#segments.clear();
    await (await directory)?.remove();
  }

  /** @returns what is kept of the segment, if the host's file still has it, and otherwise an empty file's place */
  async #confirmed({ key, readPart }: RemoteSegment): Promise<Kept> {
    const { path = "", final = 0 } = this.#segments.get(key) ?? {};
    if (final > 0) {
      const start = Math.max(0, final - overlapBytes);
      const own = await buffer(createReadStream(path, { start, end: final - 1 }));
      await truncate(path, final);
      if (own.equals(await readPart(start, final - start))) return { path, length: final, final };
    }
    return { path: join((await (this.#directory ??= workFolder())).path, randomUUID()), length: 0, final: 0 };
  }
}
