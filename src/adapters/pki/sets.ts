/**
 * A set is a group of files that belong together, such as a member's certificates and keys. Each set is a folder named
 * after its generation. It is written under a temporary name and then renamed, and the link `live` points to the set in
 * use. So readers see a whole old set or a whole new one.
 */
import { createHash } from "node:crypto";
import { readlink, rename, rm, symlink } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { temporaryName, sweep, syncFolder, writeNew } from "../../base/files/durable-file.ts";
import { hasCode, makeFolder, readIfThere } from "./files.ts";
import { withoutStrayContent } from "./supplied-pem.ts";

/** File name → content. */
export type SetFiles = Readonly<Record<string, string>>;

export const isCertificate = (name: string): boolean => name.endsWith(".pem") && !name.endsWith("-key.pem");

/** No certificate file is stored or handed out with a key in it, even if an earlier release has stored it so. */
const cleaned = (files: SetFiles): SetFiles =>
  Object.fromEntries(
    Object.entries(files).map(([name, text]) => [name, isCertificate(name) ? withoutStrayContent(text, name) : text]),
  );

/** The first 16 hex digits of a SHA-256 over the certificates. It differs from the folder's name if one was altered. */
export function generationOf(files: SetFiles): string {
  const digest = createHash("sha256");
  for (const name of Object.keys(files).filter(isCertificate).sort()) {
    digest.update(`${name}\0${String(files[name]?.length)}\0`).update(files[name] ?? "");
  }
  return digest.digest("hex").slice(0, 16);
}

/**
 * Store a set under `folder` and make it the live one.
 * @param past "sweep" removes earlier sets after a day, since they contain unused keys; "keep" keeps them
 */
export async function publishSet(folder: string, files: SetFiles, past: "sweep" | "keep" = "sweep"): Promise<void> {
  const generation = await storeSet(folder, cleaned(files));
  await pointLive(folder, generation);
  await sweep(folder, (name) => past === "sweep" && name !== generation && name !== "live");
}

/** Store a set anew, live if it was, and remove its old folder. @param path the old folder */
export async function replaceSet(path: string, files: SetFiles): Promise<void> {
  const folder = dirname(path);
  const generation = await storeSet(folder, cleaned(files));
  if (generation === basename(path)) return;
  if ((await liveName(folder)) === basename(path)) await pointLive(folder, generation);
  await rm(path, { recursive: true, force: true });
}

/** @returns the name of the set's folder */
async function storeSet(folder: string, files: SetFiles): Promise<string> {
  const generation = generationOf(files);
  const target = join(folder, generation);
  const temporary = temporaryName(target);
  try {
    await makeFolder(temporary);
    await Promise.all(Object.entries(files).map(([name, content]) => writeNew(join(temporary, name), content)));
    await syncFolder(temporary);
    await takePlace(temporary, target);
  } catch (error) {
    await rm(temporary, { recursive: true, force: true });
    throw error;
  }
  return generation;
}

/** Move a set into place. If it was stored before, replace the old folder, because its files may have been altered. */
async function takePlace(temporary: string, target: string): Promise<void> {
  try {
    await rename(temporary, target);
  } catch (error) {
    if (!hasCode(error, "ENOTEMPTY", "EEXIST")) throw error;
    await rename(target, temporaryName(target));
    await rename(temporary, target);
  }
}

async function pointLive(folder: string, generation: string): Promise<void> {
  const link = temporaryName(join(folder, "live"));
  await symlink(generation, link);
  await rename(link, join(folder, "live"));
  await syncFolder(folder);
}

/** The live set; undefined when there is none, a file is missing, or a certificate was altered. */
export async function readLive(folder: string, names: readonly string[]): Promise<SetFiles | undefined> {
  const generation = await liveName(folder);
  if (generation === undefined) return undefined;
  const contents = await Promise.all(names.map((name) => readIfThere(join(folder, generation, name))));
  const files: Record<string, string> = {};
  for (const [index, name] of names.entries()) {
    const content = contents[index];
    if (content === undefined) return undefined;
    files[name] = content;
  }
  return generationOf(files) === generation ? cleaned(files) : undefined;
}

async function liveName(folder: string): Promise<string | undefined> {
  try {
    return basename(await readlink(join(folder, "live")));
  } catch (error) {
    if (hasCode(error, "ENOENT", "EINVAL")) return undefined;
    throw error;
  }
}
