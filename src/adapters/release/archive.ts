/**
 * Extracts etcd's binaries, and nothing else, from release archives and packages. Only files with exactly the expected
 * names are written, under those names, so an archive cannot choose where a file is written.
 */
import { createReadStream, createWriteStream } from "node:fs";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { pipeline } from "node:stream/promises";
import { QuorateError } from "../../base/errors/errors.ts";
import { binaryNames, type BinaryName } from "./binaries.ts";
import { isDiskTrouble } from "./disk.ts";
import { runTool, troubleOf } from "./tool.ts";

export interface Limits {
  /** Bytes that an archive may unpack to. etcd 3.6 unpacks to about 80 MB. */
  readonly bytes: number;
  readonly entries: number;
}

/** The path of a binary in a release archive; its first group is the name. */
export const binaryInRelease: RegExp = /^(?:[^/]+\/)?(etcd|etcdctl|etcdutl)$/;

export const generous: Limits = { bytes: 1 << 30, entries: 10_000 };

/**
 * Unpacks a release archive (.tar.gz), with the binaries at its top or in one folder there.
 * @returns the names of the binaries written.
 * @throws QuorateError E_RELEASE_ARCHIVE, also for links, paths outside the archive, and more than the limits.
 */
export const unpackTarball = (file: string, into: string, limits = generous): Promise<readonly BinaryName[]> =>
  takeBinaries(createReadStream(file), binaryInRelease, into, limits);

/** The same for a Debian package, which has the binaries in usr/bin. dpkg-deb does not need root. */
export async function unpackPackage(
  file: string,
  into: string,
  environment: NodeJS.ProcessEnv = process.env,
): Promise<readonly BinaryName[]> {
  const data = join(into, "data.tar");
  const script = 'exec dpkg-deb --fsys-tarfile "$0" > "$1"';
  try {
    const result = await runTool("sh", ["-c", script, file, data], { environment, timeoutMs: 5 * 60_000 });
    if (result.code !== 0) throw unusable(troubleOf("dpkg-deb", result));
    return await takeBinaries(createReadStream(data), /^usr\/bin\/(etcd|etcdctl|etcdutl)$/, into, generous);
  } finally {
    await rm(data, { force: true });
  }
}

/** The name of the folder at the top of a .tar.gz; undefined when the file cannot be read as one. */
export async function topFolder(file: string): Promise<string | undefined> {
  const { entries } = await import("tar");
  try {
    for await (const { path } of entries(createReadStream(file))) return path.replace(/^\.\//, "").split("/")[0];
  } catch {
    // Unpacking it names the cause.
  }
  return undefined;
}

/**
 * @param archive a tar, compressed or not.
 * @param where matches the path of a binary; its first group is the name.
 */
async function takeBinaries(
  archive: AsyncIterable<Buffer>,
  where: RegExp,
  into: string,
  limits: Limits,
): Promise<readonly BinaryName[]> {
  const { entries } = await import("tar");
  const written: BinaryName[] = [];
  let count = 0;
  let bytes = 0;
  try {
    for await (const entry of entries(archive, { strict: true })) {
      count += 1;
      bytes += entry.size;
      const path = entry.path.replace(/^\.\//, "");
      if (count > limits.entries) throw unusable(`it has more than ${limits.entries} entries`);
      if (bytes > limits.bytes) throw unusable(`it unpacks to more than ${limits.bytes} bytes`);
      if (path.startsWith("/") || path.split("/").includes("..")) throw unusable(`an entry points outside: ${path}`);
      const name = binaryNames.find((known) => known === where.exec(path)?.[1]);
      if (name === undefined) continue;
      if (entry.type !== "File" && entry.type !== "OldFile") throw unusable(`${name} in it is a ${entry.type}`);
      if (written.includes(name)) throw unusable(`it holds ${name} twice`);
      await pipeline(entry.body, createWriteStream(join(into, name), { flags: "wx", mode: 0o755 }));
      written.push(name);
    }
    return written;
  } catch (error) {
    throw unusable(error);
  }
}

/** Converts any failure to read an archive to E_RELEASE_ARCHIVE. Errors of the local disk are returned unchanged. */
export function unusable(cause: unknown): Error {
  if (cause instanceof QuorateError || isDiskTrouble(cause)) return cause;
  const text = cause instanceof Error ? cause.message : String(cause);
  const why = /unexpected end of file/i.test(text) ? "it is cut short" : text;
  return new QuorateError("E_RELEASE_ARCHIVE", `the archive cannot be used: ${why}`, { cause });
}
