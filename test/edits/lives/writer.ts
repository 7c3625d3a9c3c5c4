/** A client with all endpoints that writes throughout a life. */
import { setTimeout as pause } from "node:timers/promises";
import type { Transcript } from "../../repairs/transcript.ts";
import { writtenPrefix } from "../writer.ts";
import type { Member } from "./cluster-file.ts";
import type { Ledger } from "./ledger.ts";
import type { Credentials, Site } from "./site.ts";

const pauseMs = 800;
const attemptSeconds = 2;

export class Writer {
  /** While members change, the client also knows those from before. */
  formerMembers: readonly Member[] = [];
  /** Once this has ended, the ledger has every write that was acknowledged before. */
  attempt: Promise<unknown> = Promise.resolve();
  #inARow = 0;
  #mostInARow = 0;
  #isStopped = false;
  readonly #running: Promise<void>;
  private readonly site: Site;
  private readonly credentials: () => Credentials;
  private readonly ledger: Ledger;
  private readonly transcript: Transcript;

  constructor(site: Site, credentials: () => Credentials, ledger: Ledger, transcript: Transcript) {
    this.site = site;
    this.credentials = credentials;
    this.ledger = ledger;
    this.transcript = transcript;
    this.#running = this.#write();
  }

  /** Whether the last attempt was acknowledged. */
  get isServed(): boolean {
    return this.#inARow === 0;
  }

  /** @returns the most attempts that have failed in a row since the last call */
  takeFailures(): number {
    const most = this.#mostInARow;
    this.#mostInARow = 0;
    return most;
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    await this.#running;
  }

  async #write(): Promise<void> {
    for (let count = 0; !this.#isStopped; count += 1) {
      const key = `${writtenPrefix}${count}`;
      const members = [...this.site.file.members, ...this.formerMembers];
      const args = ["put", key, "value", "--write-out=json"];
      const attempt = this.site.etcdctl(this.credentials(), members, args, attemptSeconds);
      this.attempt = attempt;
      const { code, stdout, stderr } = await attempt;
      if (code === 0) {
        this.ledger.acknowledge(key, (JSON.parse(stdout) as { header: { revision: number } }).header.revision);
        if (this.#inARow > 0) this.transcript.note(`writer: served again after ${this.#inARow} failed attempts`);
      } else if (this.#inARow === 0) this.transcript.note(`writer: ${stderr.trim().split("\n").at(-1)}`);
      this.#inARow = code === 0 ? 0 : this.#inARow + 1;
      this.#mostInARow = Math.max(this.#mostInARow, this.#inARow);
      await pause(pauseMs);
    }
  }
}
