/**
 * Keeps keys and data out of version control, where the operator chooses their place. The `.gitignore` beside them names
 * each one, since the directory may have the operator's files too. Its other lines stay as they are.
 */
import { existsSync } from "node:fs";
import { constants, open, realpath } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { QuorateError } from "../errors/errors.ts";

const heading = "# Written by quorate: keys and data that must not be committed.";
/** What `temporaryName` leaves when a process is killed. */
const temporaries = `/.*.${"[0-9a-f]".repeat(12)}`;

/** A pattern for exactly this entry of the directory. No pattern can have a line break. */
export const entryPattern = (name: string): string =>
  `/${name.replaceAll(/[\\*?[ ]/g, "\\$&").replaceAll(/[\r\n]/g, "?")}`;

/**
 * Call it before the files are written, so that a killed run leaves none that git would take.
 * @param folder exists
 * @throws QuorateError E_USAGE when its `.gitignore` cannot be extended, and it lies in a work tree of git
 */
export async function ignoreInGit(folder: string, patterns: readonly string[]): Promise<void> {
  const path = join(folder, ".gitignore");
  try {
    await addLines(path, [temporaries, ...patterns]);
  } catch (cause) {
    // A directory that several users share must stay usable where there is no git.
    if (!(await isInWorkTree(folder))) return;
    throw new QuorateError("E_USAGE", `${path} cannot be extended, so git would take what quorate writes beside it`, {
      where: path,
      found: cause instanceof Error ? cause.message : String(cause),
      next: "name another directory, or make this a plain file that you can write",
      cause,
    });
  }
}

/** For a single file, which may lie anywhere: outside of a work tree, no `.gitignore` is put into /tmp or a home. */
export async function ignoreFileInGit(path: string): Promise<void> {
  if (await isInWorkTree(dirname(path))) await ignoreInGit(dirname(path), [entryPattern(basename(path))]);
}

async function addLines(path: string, wanted: readonly string[]): Promise<void> {
  // git does not follow a link of this name either.
  const file = await open(
    path,
    constants.O_RDWR | constants.O_CREAT | constants.O_APPEND | constants.O_NOFOLLOW,
    0o644,
  );
  try {
    const text = await file.readFile("utf8");
    const present = new Set(text.split(/\r?\n/));
    // A file that has only quorate's lines is not the operator's to commit.
    const missing = [heading, ...(text === "" ? ["/.gitignore"] : []), ...wanted].filter((line) => !present.has(line));
    if (missing.length === 0) return;
    await file.writeFile(`${text === "" || text.endsWith("\n") ? "" : "\n"}${missing.join("\n")}\n`);
    await file.sync();
  } finally {
    await file.close();
  }
}

async function isInWorkTree(folder: string): Promise<boolean> {
  for (let path = await realpath(folder); ; path = dirname(path)) {
    if (existsSync(join(path, ".git"))) return true;
    if (path === dirname(path)) return false;
  }
}
