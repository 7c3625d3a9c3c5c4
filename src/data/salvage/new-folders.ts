/** Creates folders so that none has its name before all are complete and on the disk. */
import { existsSync, renameSync } from "node:fs";
import { mkdir, open, readdir, rm } from "node:fs/promises";
import { basename, join } from "node:path";
import { QuorateError } from "../../base/errors/errors.ts";
import { syncFolder } from "../../base/files/durable-file.ts";
import { entryPattern, ignoreInGit } from "../../base/files/git-ignore.ts";

/** @throws QuorateError E_FILE_EXISTS */
export function demandAbsent(parent: string, names: readonly string[]): void {
  const taken = names.map((name) => join(parent, name)).find((path) => existsSync(path));
  if (taken === undefined) return;
  throw new QuorateError("E_FILE_EXISTS", `${taken} exists, and is not overwritten`, {
    next: "name another directory with --to-dir, or move the old data away",
  });
}

/**
 * @param write gets the path at which to create the folder with a name; what a killed run has left there is removed
 * @throws QuorateError E_FILE_EXISTS; the errors of `write` and of the file system
 */
export async function createFolders(
  parent: string,
  names: readonly string[],
  write: (pathOf: (name: string) => string) => Promise<void>,
): Promise<void> {
  const pathOf = (name: string): string => join(parent, `.${name}.quorate-incomplete`);
  const removeIncomplete = async (): Promise<void> => {
    for (const name of names) await rm(pathOf(name), { recursive: true, force: true });
  };
  await mkdir(parent, { recursive: true });
  // Not inside them: etcd warns of a file that it does not know in its data directory.
  await ignoreInGit(parent, [...names, ...names.map((name) => basename(pathOf(name)))].map(entryPattern));
  await removeIncomplete();
  try {
    await write(pathOf);
    for (const name of names) await syncAll(pathOf(name));
    demandAbsent(parent, names);
    for (const name of names) renameSync(pathOf(name), join(parent, name));
    await syncFolder(parent);
  } finally {
    await removeIncomplete();
  }
}

async function syncAll(folder: string): Promise<void> {
  for (const name of [...(await readdir(folder, { recursive: true })), "."]) {
    const file = await open(join(folder, name), "r");
    await file.sync().finally(() => file.close());
  }
}
