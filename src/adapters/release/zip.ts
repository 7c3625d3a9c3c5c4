/** Extracts etcd's binaries from its archive for macOS. As in archive.ts, no entry chooses where a file is written. */
import { once } from "node:events";
import { createWriteStream } from "node:fs";
import { join } from "node:path";
import type { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { promisify } from "node:util";
import type { Entry, Options, ZipFile } from "yauzl";
import { binaryInRelease, generous, unusable, type Limits } from "./archive.ts";

/** @throws QuorateError E_RELEASE_ARCHIVE, also for paths outside the archive, and more than the limits. */
export async function unpackZip(file: string, into: string, limits: Limits = generous): Promise<void> {
  const { default: yauzl } = await import("yauzl");
  let zip: ZipFile | undefined;
  try {
    zip = await promisify<string, Options, ZipFile>(yauzl.open)(file, { lazyEntries: true, autoClose: false });
    await takeBinaries(zip, into, limits);
  } catch (error) {
    throw unusable(error);
  } finally {
    zip?.close();
  }
}

/** The reader itself refuses a path that points outside, and an entry that is larger than it says. */
async function takeBinaries(zip: ZipFile, into: string, limits: Limits): Promise<void> {
  if (zip.entryCount > limits.entries) throw unusable(`it has more than ${limits.entries} entries`);
  const contentOf = promisify<Entry, Readable>(zip.openReadStream.bind(zip));
  const written = new Set<string>();
  let bytes = 0;
  for (let count = 0; count < zip.entryCount; count += 1) {
    const next = once(zip, "entry");
    zip.readEntry();
    const [entry] = (await next) as [Entry];
    bytes += entry.uncompressedSize;
    if (bytes > limits.bytes) throw unusable(`it unpacks to more than ${limits.bytes} bytes`);
    const name = binaryInRelease.exec(entry.fileName)?.[1];
    if (name === undefined) continue;
    if (written.has(name)) throw unusable(`it holds ${name} twice`);
    written.add(name);
    await pipeline(await contentOf(entry), createWriteStream(join(into, name), { flags: "wx", mode: 0o755 }));
  }
}
