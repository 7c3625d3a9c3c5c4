/** Reads the data folder of a member. Changes nothing. */
import { constants, createReadStream } from "node:fs";
import { copyFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { headBytes } from "../../adapters/etcd/database/bolt-meta.js";
import { QuorateError } from "../../base/errors/errors.js";
import type { LogEntry, RaftLog } from "../../adapters/etcd/wal/raft-log.js";
import { parseSnapshot, type RaftSnapshot } from "../../adapters/etcd/wal/raft-snapshot.js";
import { readLog, segmentsAmong, segmentsFrom } from "../../adapters/etcd/wal/read-log.js";
import type { Host } from "../../adapters/host/host.js";
import { filesIn, streamFile } from "../../adapters/host/stream-file.js";
import { logFolder, snapFolder, type DataPlace } from "./folders.js";
import type { DatabaseCopies, RemoteDatabase } from "./order.js";

/** What is needed to judge a member's files. */
export type StoredFiles = Pick<MemberFiles, "list" | "readLog" | "readSnapshot" | "localPath" | "copy">;

/** Names are those in `member/snap`. Every method throws QuorateError E_HOST_*. */
export class MemberFiles {
  readonly #host: Host;
  readonly #member: DataPlace;
  readonly #kept: DatabaseCopies | undefined;

  /** @param kept has the databases that were fetched before, and gets those that are fetched now */
  constructor(host: Host, member: DataPlace, kept?: DatabaseCopies) {
    this.#kept = kept;
    this.#host = host;
    this.#member = member;
  }

  /** Sizes in bytes, by name. */
  list(): Promise<ReadonlyMap<string, number>> {
    return filesIn(this.#host, snapFolder(this.#member));
  }

  /** @param from earlier segments than that of this index are left out */
  async readLog(from = 0n, onEntry?: (entry: LogEntry) => void): Promise<RaftLog> {
    const folder = logFolder(this.#member);
    const segments = segmentsAmong([...(await filesIn(this.#host, folder)).keys()]);
    return readLog(segmentsFrom(segments, from), (segment) => this.#stream(join(folder, segment)), onEntry);
  }

  /** @returns undefined when it is damaged */
  async readSnapshot(name: string): Promise<RaftSnapshot | undefined> {
    return parseSnapshot(await buffer(this.#stream(this.#pathOf(name))));
  }

  /** The first bytes of a file. */
  async readHead(name: string, length: number): Promise<Buffer> {
    let head: Uint8Array = new Uint8Array();
    const path = this.#pathOf(name);
    await this.#host.act([{ do: "read-part", path, offset: 0, length, answer: (bytes) => (head = bytes) }]);
    return Buffer.from(head);
  }

  /** The path at which this machine can read the file; undefined when the host is another machine. */
  localPath(name: string): string | undefined {
    return this.#member.host.kind === "local" ? this.#pathOf(name) : undefined;
  }

  /** @param to path on this machine, in a private folder @throws QuorateError E_SNAPSHOT when it cannot be written */
  async copy(name: string, to: string): Promise<void> {
    const local = this.localPath(name);
    try {
      if (local === undefined) await this.#fetch(name, to);
      else await copyFile(local, to, constants.COPYFILE_FICLONE);
    } catch (error) {
      if (error instanceof QuorateError) throw error;
      const message = `the database of ${this.#member.name} cannot be copied to this machine: ${(error as Error).message}`;
      throw new QuorateError("E_SNAPSHOT", message, { where: to, next: "set TMPDIR to a directory with enough space" });
    }
  }

  #fetch(name: string, to: string): Promise<void> {
    const database: RemoteDatabase = {
      key: `${this.#member.name} ${this.#pathOf(name)}`,
      readHead: () => this.readHead(name, headBytes),
      fetch: (path) => writeFile(path, this.#stream(this.#pathOf(name)), { mode: 0o600 }),
    };
    return this.#kept?.copy(database, to) ?? database.fetch(to);
  }

  #pathOf(name: string): string {
    return join(snapFolder(this.#member), name);
  }

  async *#stream(path: string): AsyncGenerator<Uint8Array> {
    if (this.#member.host.kind !== "local") return yield* streamFile(this.#host, path);
    try {
      yield* createReadStream(path, { highWaterMark: 1 << 20 });
    } catch (error) {
      const message = `${path} cannot be read: ${(error as Error).message}`;
      throw new QuorateError("E_HOST_COMMAND", message, { where: this.#member.name });
    }
  }
}
