/**
 * Replaces files atomically: after a crash or a power loss, a file has its old or its new content. The mode of a file
 * is never wider than requested, not even for a moment.
 */
import { randomBytes } from "node:crypto";
import { constants, lstat, mkdir, open, readdir, readFile, rename, rm } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { ignoreInGit } from "./git-ignore.ts";
import { recordPatterns } from "./records-in-git.ts";

/** A random name in the same folder. Nothing reads it, so an incomplete file of a killed process is never used. */
export const temporaryName = (path: string): string =>
  join(dirname(path), `.${basename(path)}.${randomBytes(6).toString("hex")}`);

/** Matches the names that `temporaryName` returns. */
export const temporaryNames = /^\..+\.[0-9a-f]{12}$/;

/**
 * Create a file and sync its content to disk. Fails when the file exists. A crash can leave it incomplete.
 * @param mode reduced by the umask of this process
 */
export async function writeNew(path: string, content: string | Uint8Array, mode = 0o600): Promise<void> {
  const file = await open(path, "wx", mode);
  try {
    await file.writeFile(content);
    await file.sync();
  } finally {
    await file.close();
  }
}

/** Create or replace a file atomically. The new content survives a power loss. */
export async function replaceFile(path: string, content: string | Uint8Array, mode = 0o600): Promise<void> {
  await swapFile(path, content, mode);
  await syncFolder(dirname(path));
}

/** Like `replaceFile`, without the slow sync of the folder: after a power loss, the old content may be back. */
export async function swapFile(path: string, content: string | Uint8Array, mode = 0o600): Promise<void> {
  const temporary = temporaryName(path);
  try {
    await writeNew(temporary, content, mode);
    await rename(temporary, path);
  } catch (error) {
    await rm(temporary, { force: true });
    throw error;
  }
}

/**
 * Create the folder of a cluster's records. It holds private keys beside the cluster file, which belongs in version
 * control, so a `.gitignore` excludes all of `.quorate`, or elsewhere each entry that quorate writes. Old temporary
 * files of killed processes are removed.
 * @param patterns of those entries
 * @throws QuorateError E_USAGE when git would take them
 */
export async function makeRecordsFolder(stateDir: string, patterns: readonly string[] = recordPatterns): Promise<void> {
  await mkdir(stateDir, { recursive: true, mode: 0o700 });
  const own = [dirname(stateDir), stateDir].find((folder) => basename(folder) === ".quorate");
  const ignored = own ?? stateDir;
  const path = join(ignored, ".gitignore");
  if (own !== undefined)
    await writeNew(path, "*\n", 0o644).catch((error: NodeJS.ErrnoException) => {
      if (error.code !== "EEXIST") throw error;
    });
  const wanted = own === undefined ? patterns : ["*"];
  const text = await readFile(path, { encoding: "utf8", flag: constants.O_NOFOLLOW }).catch(() => "");
  const lines = text.split(/\r?\n/);
  if (text !== "*\n" && !wanted.every((line) => lines.includes(line))) await ignoreInGit(ignored, wanted);
  for (const folder of new Set([ignored, stateDir])) await sweep(folder);
}

/** No run takes this long, so no process still writes a file that is older. */
const staleAfterMilliseconds = 24 * 60 * 60 * 1000;

/**
 * Remove old temporary files of killed processes from a folder, since they may hold keys.
 * @param old selects further names to remove, if they are as old
 */
export async function sweep(folder: string, old: (name: string) => boolean = () => false): Promise<void> {
  const before = Date.now() - staleAfterMilliseconds;
  for (const name of await readdir(folder)) {
    if (!temporaryNames.test(name) && !old(name)) continue;
    const path = join(folder, name);
    const found = await lstat(path).catch(() => undefined);
    if (found !== undefined && found.mtimeMs < before) await rm(path, { recursive: true, force: true });
  }
}

/** Make a rename or a new entry in this folder survive a power loss. */
export async function syncFolder(path: string): Promise<void> {
  const folder = await open(path, constants.O_RDONLY | constants.O_DIRECTORY);
  try {
    await folder.sync();
  } finally {
    await folder.close();
  }
}
