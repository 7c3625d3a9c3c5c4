/**
 * The lease of `quorate serve` without hosts: each contender has a file in the cluster's records. Nothing is written to
 * etcd, which takes no writes just when somebody must be notified. So it only decides between processes that share
 * these records.
 */
import { mkdir, rm } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import type { LockHolder } from "../../adapters/host/host.ts";
import { claimFiles, claimIn, hasEnded, isLive, leaseFolder, type Claim } from "../../adapters/records/serve-lease.ts";
import { makeRecordsFolder, swapFile } from "../../base/files/durable-file.ts";
import type { Duty } from "./state.ts";

/** For a process that is busy, or a disk that is slow. */
const slackMs = 12_000;
const attempts = 5;

export class FolderLease {
  /** The file of this process, while it holds the lease. */
  #held: string | undefined;
  #turn: Promise<unknown> = Promise.resolve();
  private readonly self: LockHolder;

  constructor(self: LockHolder) {
    this.self = self;
  }

  /** Takes or renews the lease. @param everyMs the pause until the next call @throws Error of the disk */
  claim(records: string, everyMs: number): Promise<Duty> {
    return this.#inTurn(() => this.#claim(records, everyMs));
  }

  /** Never rejects: a file that stays expires. */
  release(): Promise<void> {
    return this.#inTurn(() => this.#withdraw()).catch(() => undefined);
  }

  #inTurn<T>(work: () => Promise<T>): Promise<T> {
    const done = this.#turn.then(work);
    this.#turn = done.catch(() => undefined);
    return done;
  }

  /** Each writes its claim before it reads the others', so of two that come together at least one sees the other. */
  async #claim(records: string, everyMs: number): Promise<Duty> {
    const folder = leaseFolder(records);
    const own = join(folder, `${this.self.run}.json`);
    if (this.#held !== own) await this.#withdraw();
    await makeRecordsFolder(records);
    await mkdir(folder, { recursive: true, mode: 0o700 });
    let holder = isLive(claimIn(own)) ? undefined : await this.#rivalIn(folder, own);
    for (let attempt = 1; holder === undefined; attempt += 1) {
      this.#held = own;
      await swapFile(own, JSON.stringify({ ...this.self, until: Date.now() + 3 * everyMs + slackMs }));
      const rival = await this.#rivalIn(folder, own);
      if (rival === undefined) return { role: "active" };
      // The rival may yield too. After a random pause, one of them comes first.
      await this.#withdraw();
      await pause(Math.random() * 200);
      holder = attempt === attempts ? rival : await this.#rivalIn(folder, own);
    }
    await this.#withdraw();
    const { operator, machine, pid, since } = holder;
    return { role: "standby", holder: { operator, machine, pid, since } };
  }

  async #withdraw(): Promise<void> {
    if (this.#held !== undefined) await rm(this.#held, { force: true });
    this.#held = undefined;
  }

  /** Removes the files of processes that have ended. One that only hangs keeps its file, which it may be renewing. */
  async #rivalIn(folder: string, own: string): Promise<Claim | undefined> {
    for (const file of await claimFiles(folder)) {
      const claim = file === own ? undefined : claimIn(file);
      if (claim !== undefined && hasEnded(claim, this.self.machine)) await rm(file, { force: true });
      else if (isLive(claim)) return claim;
    }
    return undefined;
  }
}
