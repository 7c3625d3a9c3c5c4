/** Unpacks an archive into a work folder. Files get numbers for names, so no entry can lead out of the folder. */
import { createReadStream } from "node:fs";
import { join } from "node:path";
import { pipeline, type Readable } from "node:stream";
import { createGunzip } from "node:zlib";
import { writeStream } from "../../../base/files/write-stream.ts";
import { peek } from "../../../base/files/first-bytes.ts";
import { roomIn } from "../../../base/files/free-space.ts";
import { visitTar, visitZip, type ArchiveEntry } from "./archive-entries.ts";
import { formBytes, formOf } from "./form.ts";
import { hasEtcdName, readHead, Unusable, type FoundFile } from "./found-file.ts";
import { Inflation } from "./inflation.ts";

export interface UnpackLimits {
  /** Of all archives and their entries together, uncompressed. */
  readonly bytes: number;
  readonly entries: number;
  /** Archives inside each other; a tar.gz counts as one. */
  readonly depth: number;
}

/** Eight times the largest database that etcd recommends. */
export const unpackLimits: UnpackLimits = { bytes: 64 * 2 ** 30, entries: 100_000, depth: 3 };

const byHand = "unpack it yourself, and name the snapshot or the data directory";
const moreRoom = "set TMPDIR to a directory with more room";

/** Counts what all archives of one input unpack to. */
export class Extraction {
  readonly #folder: string;
  readonly #limits: UnpackLimits;
  readonly #inflation = new Inflation();
  #entries = 0;
  #bytes = 0;
  #depth = 0;

  constructor(folder: string, limits: UnpackLimits) {
    this.#folder = folder;
    this.#limits = limits;
  }

  /** @returns the entries that are databases, segments of a log, or archives again @throws Unusable */
  async extract(archive: FoundFile): Promise<FoundFile[]> {
    this.#depth += 1;
    if (this.#depth > this.#limits.depth)
      throw new Unusable(`has more than ${this.#limits.depth} archives inside each other`, byHand);
    const found: FoundFile[] = [];
    const visit = async (entry: ArchiveEntry): Promise<void> => {
      const file = await this.#keep(entry, archive.at);
      if (file !== undefined) found.push(file);
    };
    try {
      if (archive.form === "zip") await visitZip(archive.path, visit);
      else await this.#visitStream(archive, visit);
    } catch (error) {
      throw asUnusable(error, archive);
    }
    return found;
  }

  /** Stores what is downloaded or decrypted. @throws Unusable */
  async save(
    { name, at, size }: Pick<FoundFile, "name" | "at"> & { readonly size: number },
    content: AsyncIterable<Uint8Array>,
  ): Promise<FoundFile> {
    this.#demandWithin(size);
    if (size > roomIn(this.#folder)) throw new Unusable(`needs more room than ${this.#folder} has`, moreRoom);
    this.#entries += 1;
    const path = join(this.#folder, String(this.#entries));
    await writeStream(path, withinRoom(content, this.#folder));
    return { name, path, form: await formOf(await readHead(path)), at, isCopy: true };
  }

  async #visitStream(
    { name, path, form, at }: FoundFile,
    visit: (entry: ArchiveEntry) => Promise<void>,
  ): Promise<void> {
    const file = createReadStream(path, { highWaterMark: 1 << 20 });
    try {
      const plain = form === "gzip" ? this.#gunzipped(file) : file;
      const { head, whole } = await peek(plain, formBytes);
      if ((await formOf(head)) === "tar") await visitTar(this.#bounded(whole), visit);
      else await visit({ name: name.replace(/\.gz$/, ""), at, content: whole });
    } finally {
      file.destroy();
    }
  }

  async *#gunzipped(file: Readable): AsyncGenerator<Buffer> {
    const gunzip = createGunzip({ chunkSize: 1 << 18 });
    let packed = 0;
    // An error of either stream ends the iteration with that error.
    for await (const chunk of pipeline(file, gunzip, () => undefined) as AsyncIterable<Buffer>) {
      this.#inflation.add(gunzip.bytesWritten - packed, chunk.length);
      packed = gunzip.bytesWritten;
      yield chunk;
    }
  }

  async #keep({ name, at, content, packedShare }: ArchiveEntry, archiveAt: number): Promise<FoundFile | undefined> {
    this.#entries += 1;
    if (this.#entries > this.#limits.entries)
      throw new Unusable(`has more than ${this.#limits.entries} entries`, byHand);
    if (content === undefined) return undefined;
    const { head, whole } = await peek(this.#counted(content, packedShare), formBytes);
    const form = await formOf(head);
    if (form === "other" && !hasEtcdName(name)) {
      for await (const _ of whole);
      return undefined;
    }
    const path = join(this.#folder, String(this.#entries));
    await writeStream(path, withinRoom(this.#inflation.exemptingPages(head, whole), this.#folder));
    return { name, path, form, at: Math.min(at ?? archiveAt, archiveAt), isCopy: true };
  }

  async *#counted(content: AsyncIterable<Buffer>, packedShare: number | undefined): AsyncGenerator<Buffer> {
    for await (const chunk of content) {
      this.#bytes += chunk.length;
      this.#demandWithin(this.#bytes);
      if (packedShare !== undefined) this.#inflation.add(packedShare * chunk.length, chunk.length);
      yield chunk;
    }
  }

  /** A tar also has bytes that belong to no file. */
  async *#bounded(content: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
    let bytes = 0;
    for await (const chunk of content) {
      bytes += chunk.length;
      this.#demandWithin(bytes);
      yield chunk;
    }
  }

  #demandWithin(bytes: number): void {
    if (bytes > this.#limits.bytes) throw new Unusable(`unpacks to more than ${this.#limits.bytes} bytes`, byHand);
  }
}

/** @throws Unusable before the content fills the folder's disk */
export async function* withinRoom<Chunk extends Uint8Array>(
  content: AsyncIterable<Chunk>,
  folder: string,
): AsyncGenerator<Chunk> {
  let room = roomIn(folder);
  for await (const chunk of content) {
    room -= chunk.length;
    if (room < 0) throw new Unusable(`needs more room than ${folder} has`, moreRoom);
    yield chunk;
  }
}

/** Errors of the file system say nothing about the archive, and stay as they are. */
function asUnusable(error: unknown, { form }: FoundFile): unknown {
  if (!(error instanceof Error) || error instanceof Unusable || "syscall" in error) return error;
  const reason = error.message.slice(0, 200).replace(/[\p{Cc}\p{Cf}]/gu, "?");
  return new Unusable(`is cut or damaged, and cannot be read as ${form}: ${reason}`);
}
