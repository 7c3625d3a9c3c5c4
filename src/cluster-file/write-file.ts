/** Writing cluster files. */
import { existsSync, writeFileSync } from "node:fs";
import { realpath, stat } from "node:fs/promises";
import { resolve } from "node:path";
import { QuorateError } from "../base/errors/errors.ts";
import { replaceFile } from "../base/files/durable-file.ts";

/** @throws QuorateError E_FILE_EXISTS */
export function demandNoFile(cwd: string, file: string): void {
  if (existsSync(resolve(cwd, file)))
    throw new QuorateError("E_FILE_EXISTS", `${file} already exists and is not overwritten`, { where: file });
}

/** @throws QuorateError E_FILE_EXISTS, or the system's own error, for example that the folder is not writable */
export function createFile(cwd: string, file: string, text: string): void {
  demandNoFile(cwd, file);
  writeFileSync(resolve(cwd, file), text, { flag: "wx" });
}

/** Replace a cluster file atomically. Its mode is kept, and a symbolic link is followed. */
export async function replaceClusterFile(path: string, text: string): Promise<void> {
  const place = await realpath(path).catch(() => path);
  const mode = await stat(place).then(
    (now) => now.mode & 0o777,
    () => 0o644,
  );
  await replaceFile(place, text, mode);
}
