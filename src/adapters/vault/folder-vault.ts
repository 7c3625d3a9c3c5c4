/** A vault in a folder of this machine. A hard link gives an object its name, since it fails when the name is taken. */
import { createReadStream } from "node:fs";
import { link, lstat, mkdir, rm, rmdir, unlink } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import pMap from "p-map";
import { syncFolder, temporaryName, temporaryNames } from "../../base/files/durable-file.ts";
import { ignoreInGit } from "../../base/files/git-ignore.ts";
import { ifThere } from "../../base/files/if-there.ts";
import { writeStream } from "../../base/files/write-stream.ts";
import { filesBelow, readListed } from "./folder-files.ts";
import type { VaultAdapter, VaultObject } from "./vault.ts";

const mostOpenFiles = 64;
const concurrency = 8;
/** The directories of the backups and of their archives, by the form of a backup's name. */
const backupPatterns = ["backups", "archive"].map((folder) => `/${folder}/[0-9]*-????????T????Z-????/`);

/** @param root absolute path; it is created at the first write */
export function folderVault(root: string): VaultAdapter {
  let ignoring: Promise<void> | undefined;
  return {
    url: root,
    concurrency,
    async create(name, content) {
      const path = join(root, name);
      const temporary = temporaryName(path);
      const firstNew = (await mkdir(dirname(path), { recursive: true, mode: 0o700 })) ?? path;
      try {
        await (ignoring ??= ignoreInGit(root, backupPatterns).finally(() => (ignoring = undefined)));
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
    async readAll(objects) {
      const contents = new Map<string, Buffer>();
      const read = async (object: VaultObject): Promise<void> => {
        const content = await readListed(root, object);
        if (content !== undefined) contents.set(object.name, content);
      };
      await pMap(objects, read, { concurrency: mostOpenFiles });
      return contents;
    },
    scan: (folder) => filesBelow(root, folder),
    isLocked: async () => false,
    remove: (name) => removeWithFolder(join(root, name)),
    async removeAll(names, _signal, progress) {
      const paths = names.map((name) => join(root, name));
      await pMap(paths, (path) => ifThere(unlink(path)).then(progress), { concurrency });
      for (const folder of new Set(paths.map((path) => dirname(path)))) await rmdir(folder).catch(() => undefined);
    },
    async sweep(folder, ageMs, _signal, progress) {
      for await (const files of filesBelow(root, folder)) {
        progress();
        for (const { name, modifiedAt } of files.filter((one) => temporaryNames.test(basename(one.name))))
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
