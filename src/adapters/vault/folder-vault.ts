/** A vault in a folder of this machine. A hard link gives an object its name, since it fails when the name is taken. */
import { createReadStream } from "node:fs";
import { link, lstat, mkdir, opendir, rm, rmdir, unlink } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { syncFolder, temporaryName, temporaryNames } from "../../base/files/durable-file.js";
import { ifThere } from "../../base/files/if-there.js";
import { writeStream } from "../../base/files/write-stream.js";
import { inParallel } from "./in-parallel.js";
import type { VaultAdapter, VaultObject } from "./vault.js";

const pageSize = 500;
const concurrency = 8;

/** @param root absolute path; it is created at the first write */
export function folderVault(root: string): VaultAdapter {
  async function* namesBelow(folder: string): AsyncGenerator<string[]> {
    const names: string[] = [];
    for await (const entry of (await ifThere(opendir(join(root, folder), { bufferSize: pageSize }))) ?? []) {
      if (entry.isDirectory()) yield* namesBelow(`${folder}${entry.name}/`);
      else if (names.push(folder + entry.name) === pageSize) yield names.splice(0);
    }
    yield names;
  }
  async function describe(names: readonly string[]): Promise<VaultObject[]> {
    const found = names.map(async (name) => {
      const stat = await ifThere(lstat(join(root, name)));
      return stat?.isFile() === true ? [{ name, size: stat.size, modifiedAt: stat.mtimeMs }] : [];
    });
    return (await Promise.all(found)).flat();
  }
  return {
    url: root,
    concurrency,
    async create(name, content) {
      const path = join(root, name);
      const temporary = temporaryName(path);
      const firstNew = (await mkdir(dirname(path), { recursive: true, mode: 0o700 })) ?? path;
      try {
        await writeStream(temporary, content, { durable: true });
        await link(temporary, path);
      } catch (error) {
        const { code, syscall } = error as NodeJS.ErrnoException;
        if (code !== "EEXIST" || syscall !== "link") throw error;
        // NFS repeats a request whose answer was lost, and then finds the link that it has made.
        if ((await lstat(temporary)).nlink === 1) return "exists";
      } finally {
        await removeWithFolder(temporary);
      }
      for (let entry = path; entry.length >= firstNew.length; entry = dirname(entry)) await syncFolder(dirname(entry));
      return "created";
    },
    read: (name) => createReadStream(join(root, name), { highWaterMark: 1 << 20 }),
    async *scan(folder) {
      for await (const names of namesBelow(folder)) yield await describe(names);
    },
    isLocked: async () => false,
    remove: (name) => removeWithFolder(join(root, name)),
    async removeAll(names, _signal, progress) {
      const paths = names.map((name) => join(root, name));
      await inParallel(paths, concurrency, (path) => ifThere(unlink(path)).then(progress));
      for (const folder of new Set(paths.map((path) => dirname(path)))) await rmdir(folder).catch(() => undefined);
    },
    async sweep(folder, ageMs, _signal, progress) {
      for await (const names of namesBelow(folder)) {
        progress();
        for (const { name, modifiedAt } of await describe(names.filter((one) => temporaryNames.test(basename(one)))))
          if (Math.max(0, Date.now() - modifiedAt) >= ageMs) await removeWithFolder(join(root, name));
      }
    },
    close: async () => undefined,
  };
}

/** The folder goes with its last file. */
async function removeWithFolder(path: string): Promise<void> {
  await rm(path, { force: true });
  await rmdir(dirname(path)).catch(() => undefined);
}
