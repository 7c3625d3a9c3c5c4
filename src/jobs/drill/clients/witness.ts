/**
 * Sends linearizable reads to one member, and waits long for each. Ordinary clients give up on a frozen member, so only
 * these reads are in its queue when it wakes.
 */
import { EtcdError } from "../../../adapters/etcd/cluster.ts";
import { witnessName } from "../history.ts";
import { pause, type ClientSet } from "./client-set.ts";
import type { Endpoint } from "./endpoints.ts";
import { resultOf } from "./reader.ts";

export interface WitnessOptions {
  readonly url: string;
  /** Milliseconds for each read. */
  readonly deadline: number;
}

/** Milliseconds between two reads. */
const pace = 200;

export async function witness(
  set: ClientSet,
  { url, client }: Endpoint,
  keys: readonly string[],
  deadline: number,
): Promise<void> {
  async function readOnce(key: string): Promise<void> {
    const operation = { client: witnessName, key, invoked: set.recorder.now() };
    try {
      const answer = await client.kv.range(key, {}, { deadline });
      set.recorder.read({ ...operation, returned: set.recorder.now(), via: url, ...resultOf(answer) });
    } catch (error) {
      if (!(error instanceof EtcdError)) throw error;
      set.recorder.refusal({ invoked: operation.invoked, returned: set.recorder.now(), why: error.message });
    }
  }
  const reads: Promise<void>[] = [];
  while (!set.ending.aborted && !set.recorder.full) {
    const read = readOnce(keys[reads.length % keys.length] ?? "");
    read.catch(() => undefined); // Reported below.
    reads.push(read);
    await pause(pace, set.ending);
  }
  await Promise.all(reads);
}
