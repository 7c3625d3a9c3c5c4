/** A client with all endpoints that writes throughout a life. */
import type { Transcript } from "../../cases/transcript.ts";
import { Writer as KeyWriter } from "../../cases/writer.ts";
import type { Member } from "./cluster-file.ts";
import type { Ledger } from "./ledger.ts";
import type { Credentials, Site } from "./site.ts";

const pauseMs = 800;
const attemptSeconds = 2;

export class Writer extends KeyWriter {
  /** While members change, the client also knows those from before. */
  formerMembers: readonly Member[] = [];

  constructor(site: Site, credentials: () => Credentials, ledger: Ledger, transcript: Transcript) {
    super();
    this.start(pauseMs, async (key) => {
      const members = [...site.file.members, ...this.formerMembers];
      const args = ["put", key, "value", "--write-out=json"];
      const { code, stdout, stderr } = await site.etcdctl(credentials(), members, args, attemptSeconds);
      if (code === 0) {
        ledger.acknowledge(key, (JSON.parse(stdout) as { header: { revision: number } }).header.revision);
        if (!this.isServed) transcript.note(`writer: served again after ${this.failuresInARow} failed attempts`);
      } else if (this.isServed) transcript.note(`writer: ${stderr.trim().split("\n").at(-1)}`);
      return code === 0;
    });
  }

  /** Whether the last attempt was acknowledged. */
  get isServed(): boolean {
    return this.failuresInARow === 0;
  }
}
