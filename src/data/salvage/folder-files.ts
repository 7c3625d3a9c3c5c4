/** Reads a data folder on this machine that belongs to no cluster file. Changes nothing. */
import { createReadStream } from "node:fs";
import { copyFile, readdir, readFile, stat } from "node:fs/promises";
import { basename, dirname, join, resolve } from "node:path";
import { buffer } from "node:stream/consumers";
import { readWalIdentity, type WalIdentity } from "../../adapters/etcd/wal-identity.ts";
import type { LogEntry, RaftLog } from "../../adapters/etcd/wal/raft-log.ts";
import { parseSnapshot, type RaftSnapshot } from "../../adapters/etcd/wal/raft-snapshot.ts";
import { readLog, segmentsAmong, segmentsFrom } from "../../adapters/etcd/wal/read-log.ts";
import { readHead } from "../backup/unpack/found-file.ts";
import type { StoredFiles } from "./member-files.ts";

export interface FolderFile {
  readonly name: string;
  readonly bytes: number;
  readonly changedAt: number;
}

/** Every method throws the errors of the file system. */
export class FolderFiles implements StoredFiles {
  /** What etcd is given as `--data-dir`. */
  readonly data: string;
  readonly #snap: string;
  readonly #wal: string;

  private constructor(data: string, member: string) {
    this.data = data;
    this.#snap = join(member, "snap");
    this.#wal = join(member, "wal");
  }

  /** @param path a data folder, its `member`, or a folder in that */
  static async at(path: string): Promise<FolderFiles> {
    const names = await readdir(path);
    if (names.includes("member")) return new FolderFiles(path, join(path, "member"));
    const isPart = ["snap", "wal"].includes(basename(resolve(path)));
    if (!isPart && !names.includes("snap") && !names.includes("wal"))
      return new FolderFiles(path, join(path, "member"));
    const member = isPart ? dirname(resolve(path)) : resolve(path);
    return new FolderFiles(basename(member) === "member" ? dirname(member) : member, member);
  }

  /** The files of both folders. */
  async all(): Promise<FolderFile[]> {
    return [...(await filesIn(this.#snap)), ...(await filesIn(this.#wal))];
  }

  async list(): Promise<ReadonlyMap<string, number>> {
    return new Map((await filesIn(this.#snap)).map(({ name, bytes }) => [name, bytes]));
  }

  async identity(): Promise<WalIdentity | undefined> {
    for (const segment of await this.#segments()) {
      const identity = readWalIdentity(await readHead(join(this.#wal, segment)));
      if (identity !== undefined) return identity;
    }
    return undefined;
  }

  async readLog(from = 0n, onEntry?: (entry: LogEntry) => void): Promise<RaftLog> {
    const open = (segment: string): AsyncIterable<Uint8Array> =>
      createReadStream(join(this.#wal, segment), { highWaterMark: 1 << 20 });
    return readLog(segmentsFrom(await this.#segments(), from), open, onEntry);
  }

  async readSnapshot(name: string): Promise<RaftSnapshot | undefined> {
    return parseSnapshot(await readFile(this.localPath(name)));
  }

  /** The first bytes of a file. */
  readHead(name: string, length: number): Promise<Buffer> {
    return buffer(createReadStream(this.localPath(name), { end: length - 1 }));
  }

  localPath(name: string): string {
    return join(this.#snap, name);
  }

  copy(name: string, to: string): Promise<void> {
    return copyFile(this.localPath(name), to);
  }

  async #segments(): Promise<string[]> {
    return segmentsAmong((await filesIn(this.#wal)).map(({ name }) => name));
  }
}

/** Only regular files, since reading a pipe or a device may never end. */
async function filesIn(folder: string): Promise<FolderFile[]> {
  const files: FolderFile[] = [];
  for (const name of (await readdir(folder).catch(ifMissing)) ?? []) {
    const found = await stat(join(folder, name)).catch(ifMissing);
    if (found?.isFile() === true) files.push({ name, bytes: found.size, changedAt: found.mtimeMs });
  }
  return files;
}

function ifMissing(error: NodeJS.ErrnoException): undefined {
  if (error.code === "ENOENT" || error.code === "ENOTDIR") return undefined;
  throw error;
}
