/** Reads the entries of a tar or a zip, one after the other. Nothing is written here. */
import { once } from "node:events";
import { promisify } from "node:util";
import { crc32 } from "node:zlib";
import type { ReadEntry } from "tar";
import type { Entry, Options, ZipFile } from "yauzl";
import { quoted, Unusable } from "./found-file.ts";

export interface ArchiveEntry {
  readonly name: string;
  /** Milliseconds since the epoch; undefined when the archive does not say. */
  readonly at: number | undefined;
  /** undefined for anything but a regular file, such as a link. It has to be read to its end. */
  readonly content: AsyncIterable<Buffer> | undefined;
  /** Packed bytes for each byte of the content, where entries are packed one by one. */
  readonly packedShare?: number;
}

export type Visit = (entry: ArchiveEntry) => Promise<void>;

const regularFiles = new Set(["File", "OldFile", "ContiguousFile"]);

/** @throws the errors of the parser, of `content` and of `visit`; Unusable */
export async function visitTar(content: AsyncIterable<Buffer>, visit: Visit): Promise<void> {
  const { entries } = await import("tar");
  const chunks = content[Symbol.asyncIterator]();
  // The reader stops at the mark of the end. It asks for more than there is only if that mark is missing.
  let hasEnd = true;
  async function* untilEnd(): AsyncGenerator<Buffer> {
    for (let next = await chunks.next(); next.done !== true; next = await chunks.next()) yield next.value;
    hasEnd = false;
  }
  for await (const entry of entries(untilEnd(), { strict: true })) {
    if (entry.type === "SparseFile")
      throw new Unusable(`has the sparse file ${quoted(entry.path)}`, "unpack it with tar, and name the directory");
    const isFile = regularFiles.has(entry.type);
    await visit({ name: entry.path, at: entry.mtime?.getTime(), content: isFile ? buffersOf(entry) : undefined });
  }
  if (!hasEnd) throw new Unusable("is cut: the end of the tar is missing");
  // What follows the end is padding. It is still read, since gzip has its checksum there.
  while ((await chunks.next()).done !== true);
}

async function* buffersOf({ body }: ReadEntry): AsyncGenerator<Buffer> {
  for await (const { buffer, byteOffset, byteLength } of body) yield Buffer.from(buffer, byteOffset, byteLength);
}

/** @throws the errors of the reader and of `visit`; Unusable */
export async function visitZip(path: string, visit: Visit): Promise<void> {
  const { default: yauzl } = await import("yauzl");
  const zip = await promisify<string, Options, ZipFile>(yauzl.open)(path, { lazyEntries: true, autoClose: false });
  try {
    for (let count = 0; count < zip.entryCount; count += 1) {
      const next = once(zip, "entry");
      zip.readEntry();
      const [entry] = (await next) as [Entry];
      const content = isRegular(entry) ? contentOf(zip, entry) : undefined;
      const packedShare = Math.min(1, entry.compressedSize / Math.max(1, entry.uncompressedSize));
      await visit({ name: entry.fileName, at: entry.getLastModDate().getTime(), content, packedShare });
    }
  } finally {
    zip.close();
  }
}

/** The upper half of the attributes is the mode, if the zip was made on Unix. */
function isRegular({ fileName, externalFileAttributes }: Entry): boolean {
  const kind = (externalFileAttributes >>> 16) & 0o170000;
  return !fileName.endsWith("/") && kind !== 0o120000;
}

/** The reader checks the size of an entry, and leaves its checksum to the caller. */
async function* contentOf(zip: ZipFile, entry: Entry): AsyncGenerator<Buffer> {
  if (entry.isEncrypted()) throw new Unusable("is an encrypted zip", "unpack it, and name what is in it");
  const stream = await new Promise<AsyncIterable<Buffer>>((resolve, reject) =>
    zip.openReadStream(entry, (error, opened) => (error === null ? resolve(opened) : reject(error))),
  );
  let checksum = 0;
  for await (const chunk of stream) {
    checksum = crc32(chunk, checksum);
    yield chunk;
  }
  if (checksum !== entry.crc32) throw new Unusable(`is damaged: the checksum of ${quoted(entry.fileName)} is wrong`);
}
