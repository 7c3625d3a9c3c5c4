/** A copy of a member's database on its own host. This machine has only its outline, and sends what changes in that. */
import { createHash, randomBytes } from "node:crypto";
import { open, readdir, rm, stat } from "node:fs/promises";
import { join, posix } from "node:path";
import { readAt } from "../../adapters/etcd/database/bolt-file.ts";
import { headBytes, metaIn } from "../../adapters/etcd/database/bolt-meta.ts";
import { writeOutline } from "../../adapters/etcd/database/outline.ts";
import type { Host, HostAction } from "../../adapters/host/host.ts";
import { hasNoMatch, partsOf } from "../../adapters/host/read-parts.ts";
import { digestOf } from "../../adapters/release/digest.ts";
import { databaseIn, partOf } from "./data-folder.ts";
import type { Workplace } from "./order.ts";
import type { Replay } from "./replay.ts";
import { throwAwayFlags } from "../backup/throw-away.ts";

/** Every method throws QuorateError E_HOST_*, and RangeError for damage in the outline. */
export class WorkCopy {
  /** On the host. */
  readonly directory: string;
  readonly #host: Host;
  readonly #workplace: Workplace;
  readonly #data: string;
  /** The number of pages that the host's file has in common with the outline. */
  #pages = 0;

  private constructor(host: Host, workplace: Workplace, directory: string, data: string) {
    this.directory = directory;
    this.#host = host;
    this.#workplace = workplace;
    this.#data = data;
  }

  /**
   * @param database the member's file @param data a data folder on this machine, whose database is to be the outline
   * @returns undefined when the host has no etcd for it, or when the member's file keeps changing
   */
  static async open(host: Host, workplace: Workplace, database: string, data: string): Promise<WorkCopy | undefined> {
    let directory: string | undefined;
    const name = randomBytes(3).toString("hex");
    await host.act([{ do: "open-work-copy", database, ...workplace, name, answer: (made) => (directory = made) }]);
    return directory === undefined ? undefined : new WorkCopy(host, workplace, directory, data);
  }

  async readOutline(): Promise<void> {
    const path = posix.join(this.#snap, "db");
    const { pages } = await writeOutline((parts) => partsOf(this.#host, path, parts), databaseIn(this.#data));
    this.#pages = pages;
  }

  /** @param patterns extended regular expressions @returns false also when that cannot be told */
  hasNoMatch(patterns: readonly string[]): Promise<boolean> {
    return hasNoMatch(this.#host, this.#snap, ["db"], patterns);
  }

  /** Sends what `patchBoltFile` has changed in the outline. */
  async sendPatch(): Promise<void> {
    await this.#host.act(await this.#takeChanges());
  }

  /** Moves the Raft files of the data folder to the host, with the patch, and lets the host's etcd apply them. */
  async replay(replay: Replay): Promise<void> {
    const { directory } = this;
    const actions = await this.#takeChanges();
    const sent: string[] = [];
    for (const part of ["snap", "wal"] as const) {
      for (const name of await readdir(partOf(this.#data, part))) {
        const file = join(partOf(this.#data, part), name);
        if (file === databaseIn(this.#data)) continue;
        const content = { file, length: (await stat(file)).size };
        const { sha256 } = await digestOf(file);
        actions.push({ do: "write-in-work-copy", directory, name: `${part}/${name}`, offset: 0, content, sha256 });
        sent.push(file);
      }
    }
    const { etcd } = this.#workplace;
    const { record } = replay;
    const flags = [...throwAwayFlags(etcd.version), ...replay.flags];
    await this.#host.act([...actions, { do: "replay-in-work-copy", directory, etcd, record, flags }]);
    await Promise.all(sent.map((file) => rm(file)));
  }

  remove(): Promise<void> {
    return this.#host.act([{ do: "remove", path: this.directory }]);
  }

  get #snap(): string {
    return posix.join(this.directory, "new", "member", "snap");
  }

  /** A patch appends pages, and then writes a meta page. @returns the writes that bring the host's file up to date */
  async #takeChanges(): Promise<HostAction[]> {
    const file = await open(databaseIn(this.#data), "r");
    try {
      const { pages, pageBytes } = metaIn(readAt(file.fd, 0, headBytes));
      const known = this.#pages;
      this.#pages = pages;
      const writing = (first: number, count: number, keepsRest: boolean): HostAction => {
        const offset = first * pageBytes;
        const content = readAt(file.fd, offset, count * pageBytes);
        const sha256 = createHash("sha256").update(content).digest("hex");
        const { directory } = this;
        return { do: "write-in-work-copy", directory, name: "snap/db", offset, content, sha256, keepsRest };
      };
      return [writing(known, pages - known, false), writing(0, 2, true)];
    } finally {
      await file.close();
    }
  }
}
