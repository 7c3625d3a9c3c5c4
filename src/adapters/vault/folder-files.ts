/**
 * Lists and reads many small files. The callbacks of node:fs take much less CPU time than its promises and streams.
 * Synchronous calls would take less still, but no timeout could end one on a mount that hangs.
 */
import * as fs from "node:fs";
import { promisify } from "node:util";
import { ifThere } from "../../base/files/if-there.ts";
import type { VaultObject } from "./vault.ts";

const open = promisify(fs.open);
const read = promisify(fs.read);
const close = promisify(fs.close);
const lstat = promisify(fs.lstat);
const readdir = promisify(fs.readdir);

const pageSize = 500;
/** A directory of this size has a few thousand entries at most, also where its size is their number. */
const smallDirectoryBytes = 4096;
const directoriesAtOnce = 32;

/** The files in and below a directory, in pages. */
export async function* filesBelow(root: string, folder: string): AsyncGenerator<VaultObject[]> {
  const names: string[] = [];
  for await (const entry of (await ifThere(fs.promises.opendir(`${root}/${folder}`, { bufferSize: pageSize }))) ?? [])
    if (names.push(folder + entry.name) === pageSize) yield* filesAmong(root, names.splice(0));
  yield* filesAmong(root, names);
}

/** Each backup is a small directory. These are read whole, and several at once. */
async function* filesAmong(root: string, names: readonly string[]): AsyncGenerator<VaultObject[]> {
  const stats = await Promise.all(names.map((name) => ifThere(lstat(`${root}/${name}`))));
  const files: VaultObject[] = [];
  const small: string[] = [];
  for (const [index, name] of names.entries()) {
    const stat = stats[index];
    if (stat?.isFile() === true) files.push({ name, size: stat.size, modifiedAt: stat.mtimeMs });
    if (stat?.isDirectory() !== true) continue;
    if (stat.size <= smallDirectoryBytes) small.push(`${name}/`);
    else yield* filesBelow(root, `${name}/`);
  }
  yield files;
  while (small.length > 0) {
    const listings = await Promise.all(small.splice(0, directoriesAtOnce).map((folder) => namesIn(root, folder)));
    const inner = listings.flat();
    while (inner.length > 0) yield* filesAmong(root, inner.splice(0, pageSize));
  }
}

async function namesIn(root: string, folder: string): Promise<string[]> {
  const names = (await ifThere(readdir(`${root}/${folder}`))) ?? [];
  return names.map((name) => folder + name);
}

/** @returns undefined unless one read gives just the listed size */
export async function readListed(root: string, { name, size }: VaultObject): Promise<Buffer | undefined> {
  const descriptor = await open(`${root}/${name}`, "r");
  try {
    const { bytesRead, buffer } = await read(descriptor, Buffer.allocUnsafe(size + 1), 0, size + 1, 0);
    return bytesRead === size ? buffer.subarray(0, size) : undefined;
  } finally {
    await close(descriptor);
  }
}
