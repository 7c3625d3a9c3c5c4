/**
 * quorate's cache of binaries: one folder per release, `releases/<version>-<arch>`, with a manifest of digests that is
 * checked at every use. A folder is complete or does not exist, even after quorate was killed.
 */
import { chmod, mkdir, readdir, readFile, rename, stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import * as z from "zod/mini";
import { sweep, temporaryName } from "../../base/files/durable-file.ts";
import { parseRecord, withFormat } from "../../base/files/record-format.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { binaryNames, discard, type Binary } from "./binaries.ts";
import { digestOf } from "./digest.ts";
import { unusableCache } from "./disk.ts";
import type { ReleaseFolder } from "./release.ts";

/** manifest.json: what a cached release consists of and where it came from. */
const shape = z.object({
  version: z.string(),
  arch: z.string(),
  source: z.string(),
  binaries: z
    .array(
      z.object({ name: z.enum(binaryNames), sha256: z.string().check(z.regex(/^[0-9a-f]{64}$/)), size: z.number() }),
    )
    .check(z.minLength(1)),
});

type Manifest = Omit<ReleaseFolder, "path">;

/** The folder name of a release. Supplied files have an identity, so that no other request uses them. */
export function keyOf(version: string, arch: string, identity?: string): string {
  return `${version}-${arch}${identity === undefined ? "" : `-given-${identity.slice(0, 16)}`}`;
}

/** Versions from public sources that are in the cache for this arch. Their digests are not checked here. */
export async function cachedVersions(root: string, arch: string): Promise<readonly string[]> {
  const names = await readdir(join(root, "releases")).catch(() => []);
  return names.flatMap((name) => new RegExp(`^(\\d+\\.\\d+\\.\\d+)-${arch}$`).exec(name)?.[1] ?? []);
}

/**
 * The release in the cache under this key; undefined when there is none.
 * @throws QuorateError E_RELEASE_DIGEST when a binary has changed, E_RELEASE_CACHE when the folder cannot be used.
 */
export async function findCached(root: string, key: string): Promise<ReleaseFolder | undefined> {
  const path = join(root, "releases", key);
  const text = await readFile(join(path, "manifest.json"), "utf8").catch((error: NodeJS.ErrnoException) => {
    if (error.code === "ENOENT" || error.code === "ENOTDIR") return undefined;
    throw unusableCache(path, error);
  });
  if (text === undefined) return undefined;
  await requirePrivate(path);
  const manifest: Manifest | undefined = shape.safeParse(
    parseRecord("manifest of binaries", text, join(path, "manifest.json")).value,
  ).data;
  if (manifest === undefined) throw unusableCache(path, "its manifest.json cannot be read");
  await Promise.all(manifest.binaries.map((binary) => requireIntact(path, binary)));
  return { ...manifest, path };
}

/** Creates a temporary folder in the file system of the cache. @throws QuorateError E_RELEASE_CACHE */
export async function newFolder(root: string, key: string): Promise<string> {
  const releases = join(root, "releases");
  const folder = temporaryName(join(releases, key));
  try {
    await mkdir(releases, { recursive: true, mode: 0o755 });
    await sweep(releases);
    await mkdir(folder);
    return folder;
  } catch (error) {
    throw unusableCache(root, error);
  }
}

/**
 * Moves a verified folder into the cache. It is not synced to disk: files that a power failure damages no longer have
 * their digest, and are fetched again.
 */
export async function keep(root: string, folder: string, key: string, manifest: Manifest): Promise<ReleaseFolder> {
  const path = join(root, "releases", key);
  await writeFile(
    join(folder, "manifest.json"),
    `${JSON.stringify(withFormat("manifest of binaries", manifest), undefined, 2)}\n`,
  );
  for (const file of manifest.binaries.map(({ name }) => join(folder, name))) {
    // Even a chmod that changes nothing makes the file count as changed, so that it would be hashed again.
    if (((await stat(file)).mode & 0o7777) !== 0o755) await chmod(file, 0o755);
  }
  await chmod(folder, 0o755);
  for (let attempt = 1; ; attempt += 1) {
    // Another quorate may have cached the same release first, and may be using it.
    const there = await findCached(root, key).catch(() => undefined);
    if (there !== undefined && isDeepStrictEqual(there.binaries, manifest.binaries)) return there;
    // A folder cannot be renamed onto one that holds files.
    const aside = temporaryName(path);
    await rename(path, aside).catch(() => undefined);
    await discard(aside);
    try {
      await rename(folder, path);
      return { ...manifest, path };
    } catch (error) {
      if (attempt >= 5) throw unusableCache(path, error);
    }
  }
}

async function requireIntact(path: string, binary: Binary): Promise<void> {
  const file = join(path, binary.name);
  const found = await digestOf(file).catch(() => ({ sha256: "nothing: the file cannot be read" }));
  if (found.sha256 === binary.sha256) return;
  throw new QuorateError("E_RELEASE_DIGEST", `${file} has changed since it was put into the cache`, {
    where: file,
    expected: `SHA-256 ${binary.sha256}`,
    found: `SHA-256 ${found.sha256}`,
  });
}

/** If other users can write to the folder, they can change the binaries and the digests in the manifest together. */
async function requirePrivate(path: string): Promise<void> {
  const { mode, uid } = await stat(path);
  const me = process.getuid?.() ?? uid;
  if ((mode & 0o002) !== 0) throw unusableCache(path, "everyone may write to it");
  if (me !== 0 && uid !== me && uid !== 0) throw unusableCache(path, `it belongs to another user (uid ${uid})`);
}
