/** A client that keeps writing, through every member in turn, and knows which writes were acknowledged. */
import { setTimeout as pause } from "node:timers/promises";
import { insist } from "../harness/etcdctl.ts";
import type { WithEtcdctl } from "../harness/place.ts";
import { hostedOf, quorumOf, survivorsOf, type Traits } from "./case.ts";
import type { Complaint } from "./judge.ts";
import { oldestKey } from "./writes.ts";

const prefix = "writer/";
const pauseMs = 300;

export class Writer {
  #acknowledged: string[] = [];
  #isStopped = false;
  #running: Promise<void> | undefined;
  private readonly site: WithEtcdctl;
  private readonly traits: Traits;

  constructor(site: WithEtcdctl, traits: Traits) {
    this.site = site;
    this.traits = traits;
  }

  start(): void {
    if (this.traits.client === "writing") this.#running = this.#write();
  }

  /** The loss of a majority may take the writes before it along. */
  noteFault(): void {
    if (survivorsOf(this.traits).length < quorumOf(this.traits)) this.#acknowledged = [];
  }

  /** @returns how many writes must outlast the repair */
  async stop(): Promise<number> {
    this.#isStopped = true;
    await this.#running;
    return this.#acknowledged.length;
  }

  async judge(): Promise<Complaint> {
    for (const member of this.#acknowledged.length === 0 ? [] : hostedOf(this.traits)) {
      const kept = (await insist(this.site, member, ["get", prefix, "--prefix", "--keys-only"])).split("\n");
      const lost = this.#acknowledged.filter((key) => !kept.includes(key));
      if (lost.length > 0) return `${member} lacks ${lost.length} acknowledged writes, such as ${lost[0]}`;
    }
    return undefined;
  }

  /** It writes only where the cluster's data is. After a fork, only a person could choose, and no first command. */
  async #write(): Promise<void> {
    const members = hostedOf(this.traits);
    const args = ["txn", "--dial-timeout=1s", "--command-timeout=1s"];
    for (let count = 0; !this.#isStopped; count += 1) {
      const key = `${prefix}${count}`;
      const transaction = `version("${oldestKey}") > "0"\n\nput ${key} written\n\n\n`;
      const write = async () => this.site.etcdctl(members[count % members.length] ?? "", args, transaction);
      // A successor's host may not have booted yet.
      const ended = await write().catch(() => undefined);
      if (ended?.stdout.startsWith("SUCCESS") === true) this.#acknowledged.push(key);
      await pause(pauseMs);
    }
  }
}
