/** Reads the data folder of a member. Changes nothing. */
import { createReadStream } from "node:fs";
import { copyFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { headBytes, type BoltMeta } from "../../adapters/etcd/database/bolt-meta.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { temporaryCopyMode } from "../../base/files/copy-mode.ts";
import type { LogEntry, RaftLog } from "../../adapters/etcd/wal/raft-log.ts";
import { parseSnapshot, type RaftSnapshot } from "../../adapters/etcd/wal/raft-snapshot.ts";
import { logEndBy, readLog, segmentsAmong, segmentsFrom } from "../../adapters/etcd/wal/read-log.ts";
import type { Host } from "../../adapters/host/host.ts";
import { filesIn, streamFile } from "../../adapters/host/stream-file.ts";
import { logFolder, snapFolder, type DataPlace } from "./folders.ts";
import type { DatabaseCopies, RemoteDatabase, RemoteSegment } from "./order.ts";
import { writeOutline } from "../../adapters/etcd/database/outline.ts";
import { hasNoMatch, partsOf } from "../../adapters/host/read-parts.ts";

/** Enough for the entries with which a cluster or a restore begins. */
const logStartBytes = 64 << 10;

/** What is needed to judge a member's files. */
export type StoredFiles = Pick<MemberFiles, "list" | "readLog" | "readSnapshot" | "localPath" | "copy">;

/** Names are those in `member/snap`. Every method throws QuorateError E_HOST_*. */
export class MemberFiles {
  readonly #host: Host;
  readonly #member: DataPlace;
  readonly #kept: DatabaseCopies | undefined;

  /** @param kept has the files that were fetched before, and gets those that are fetched now */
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
    const segments = await this.#segments();
    return this.#readNewest(segments, segmentsFrom(segments, from).length, onEntry);
  }

  /** Reads as few segments as show the last entry. */
  async readLogEnd(): Promise<RaftLog> {
    const segments = await this.#segments();
    return logEndBy((count) => this.#readNewest(segments, count), segments.length);
  }

  /** The first records, which show what the log begins with. It ends as if it were torn. */
  async readLogStart(): Promise<RaftLog> {
    const oldest = (await this.#segments()).slice(0, 1);
    const startOf = (segment: string): Promise<Uint8Array> =>
      this.#readPart(join(logFolder(this.#member), segment), 0, logStartBytes);
    return readLog(oldest, async function* (segment) {
      yield await startOf(segment);
    });
  }

  /** Searches, on the host, the segments from that of this entry on, except the newest one. */
  async olderLogHasNoMatch(from: bigint, patterns: readonly string[]): Promise<boolean> {
    const searched = segmentsFrom(await this.#segments(), from).slice(0, -1);
    return hasNoMatch(this.#host, logFolder(this.#member), searched, patterns);
  }

  /** @param to path on this machine @throws RangeError as `writeOutline` */
  writeOutline(name: string, to: string, buckets?: readonly string[]): Promise<BoltMeta> {
    return writeOutline((parts) => partsOf(this.#host, this.#pathOf(name), parts), to, buckets);
  }

  /** @returns undefined when it is damaged */
  async readSnapshot(name: string): Promise<RaftSnapshot | undefined> {
    return parseSnapshot(await buffer(this.#stream(this.#pathOf(name))));
  }

  /** The first bytes of a file. */
  async readHead(name: string, length: number): Promise<Buffer> {
    return Buffer.from(await this.#readPart(this.#pathOf(name), 0, length));
  }

  /** The path at which this machine can read the file; undefined when the host is another machine. */
  localPath(name: string): string | undefined {
    return this.#member.host.kind === "local" ? this.#pathOf(name) : undefined;
  }

  /** @param to path on this machine, in a private folder @throws QuorateError E_SNAPSHOT when it cannot be written */
  async copy(name: string, to: string): Promise<void> {
    const local = this.localPath(name);
    try {
      await rm(to, { force: true });
      if (local === undefined) await this.#fetch(name, to);
      else await copyFile(local, to, temporaryCopyMode);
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

  async #segments(): Promise<string[]> {
    return segmentsAmong([...(await filesIn(this.#host, logFolder(this.#member))).keys()]);
  }

  async #readNewest(all: readonly string[], count: number, onEntry?: (entry: LogEntry) => void): Promise<RaftLog> {
    const segments = all.slice(Math.max(0, all.length - count));
    const kept = this.#member.host.kind === "local" ? undefined : this.#kept?.segments;
    const remote = (segment: string): RemoteSegment => {
      const path = join(logFolder(this.#member), segment);
      return {
        key: `${this.#member.name} ${path}`,
        isNewest: segment === all.at(-1),
        readPart: (offset, length) => this.#readPart(path, offset, length),
        streamFrom: (offset) => this.#stream(path, offset),
      };
    };
    const open = (segment: string): AsyncIterable<Uint8Array> =>
      kept?.stream(remote(segment)) ?? remote(segment).streamFrom(0);
    const log = await readLog(segments, open, onEntry);
    for (const segment of segments.filter((one) => one <= log.end.segment))
      kept?.keep(remote(segment).key, segment === log.end.segment ? log.end.offset : Infinity);
    return segments.length < all.length ? { ...log, hasUnreadStart: true } : log;
  }

  async #readPart(path: string, offset: number, length: number): Promise<Uint8Array> {
    const [part = new Uint8Array()] = await partsOf(this.#host, path, [{ offset, length }]);
    return part;
  }

  #pathOf(name: string): string {
    return join(snapFolder(this.#member), name);
  }

  async *#stream(path: string, start = 0): AsyncGenerator<Uint8Array> {
    if (this.#member.host.kind !== "local") return yield* streamFile(this.#host, path, start);
    try {
      yield* createReadStream(path, { start, highWaterMark: 1 << 20 });
    } catch (error) {
      const message = `${path} cannot be read: ${(error as Error).message}`;
      throw new QuorateError("E_HOST_COMMAND", message, { where: this.#member.name });
    }
  }
}
