/** A client that keeps writing, through every member in turn, and knows which writes were acknowledged. */
import { Writer as KeyWriter } from "../cases/writer.ts";
import { insist } from "../harness/etcdctl.ts";
import type { WithEtcdctl } from "../harness/place.ts";
import { hostedOf, quorumOf, survivorsOf, type Traits } from "./case.ts";
import type { Complaint } from "../harness/judge.ts";
import { oldestKey } from "./writes.ts";

const prefix = "writer/";
const pauseMs = 300;

export class Writer extends KeyWriter {
  private readonly site: WithEtcdctl;
  private readonly traits: Traits;

  constructor(site: WithEtcdctl, traits: Traits) {
    super();
    this.site = site;
    this.traits = traits;
  }

  begin(): void {
    if (this.traits.client === "writing") this.start(pauseMs, (key, count) => this.#put(key, count), prefix);
  }

  /** The loss of a majority may take the writes before it along. */
  noteFault(): void {
    if (survivorsOf(this.traits).length < quorumOf(this.traits)) this.acknowledged = [];
  }

  async judge(): Promise<Complaint> {
    for (const member of this.acknowledged.length === 0 ? [] : hostedOf(this.traits)) {
      const kept = (await insist(this.site, member, ["get", prefix, "--prefix", "--keys-only"])).split("\n");
      const lost = this.acknowledged.filter((key) => !kept.includes(key));
      if (lost.length > 0) return `${member} lacks ${lost.length} acknowledged writes, such as ${lost[0]}`;
    }
    return undefined;
  }

  /** It writes only where the cluster's data is. After a fork, only a person could choose, and no first command. */
  async #put(key: string, count: number): Promise<boolean> {
    const members = hostedOf(this.traits);
    const args = ["txn", "--dial-timeout=1s", "--command-timeout=1s"];
    const transaction = `version("${oldestKey}") > "0"\n\nput ${key} written\n\n\n`;
    const write = async () => this.site.etcdctl(members[count % members.length] ?? "", args, transaction);
    // A successor's host may not have booted yet.
    const ended = await write().catch(() => undefined);
    return ended?.stdout.startsWith("SUCCESS") === true;
  }
}
