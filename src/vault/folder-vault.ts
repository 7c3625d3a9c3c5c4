/** A vault in a folder of this machine. A hard link gives an object its name, since it fails when the name is taken. */
import { createReadStream } from "node:fs";
import { link, lstat, mkdir, readdir, rm, rmdir } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { syncFolder, temporaryName, temporaryNames } from "../files/durable-file.js";
import { ifThere } from "../files/if-there.js";
import { writeStream } from "../files/write-stream.js";
import type { Vault, VaultObject } from "./vault.js";

/** @param root absolute path; it is created at the first write */
export function folderVault(root: string): Vault {
  async function list(folder: string): Promise<VaultObject[]> {
    const names = (await ifThere(readdir(join(root, folder)))) ?? [];
    const found = names.map(async (name) => {
      const stat = await ifThere(lstat(join(root, folder, name)));
      if (stat?.isDirectory() === true) return list(`${folder}${name}/`);
      return stat?.isFile() === true ? [{ name: folder + name, size: stat.size, modifiedAt: stat.mtimeMs }] : [];
    });
    return (await Promise.all(found)).flat();
  }
  return {
    url: root,
    async create(name, content) {
      const path = join(root, name);
      const temporary = temporaryName(path);
      const firstNew = (await mkdir(dirname(path), { recursive: true, mode: 0o700 })) ?? path;
      try {
        await writeStream(temporary, content, { durable: true });
        await link(temporary, path);
      } catch (error) {
        const { code, syscall } = error as NodeJS.ErrnoException;
        if (code === "EEXIST" && syscall === "link") return "exists";
        throw error;
      } finally {
        await removeWithFolder(temporary);
      }
      for (let entry = path; entry.length >= firstNew.length; entry = dirname(entry)) await syncFolder(dirname(entry));
      return "created";
    },
    read: (name) => createReadStream(join(root, name), { highWaterMark: 1 << 20 }),
    list,
    isLocked: async () => false,
    remove: (name) => removeWithFolder(join(root, name)),
    async sweep(folder, ageMs) {
      for (const { name, modifiedAt } of await list(folder))
        if (temporaryNames.test(basename(name)) && Math.max(0, Date.now() - modifiedAt) >= ageMs)
          await removeWithFolder(join(root, name));
    },
    close: async () => undefined,
  };
}

/** The folder goes with its last file. */
async function removeWithFolder(path: string): Promise<void> {
  await rm(path, { force: true });
  await rmdir(dirname(path)).catch(() => undefined);
}
