/** A writer and a watcher that outlast disasters. Prints what etcd answers as JSON lines, until its input ends. */
import { readFileSync } from "node:fs";
import { setTimeout as pause } from "node:timers/promises";
import { CompactedError, openClient, prefixEnd, type EtcdClient } from "../etcd-client/client.ts";
import { valueOf, type Answer } from "./known-content.ts";

const [prefix = "", target = ""] = process.argv.slice(2);
const print = (answer: Answer): void => console.log(JSON.stringify(answer));
process.stdin.on("end", () => process.exit(0)).resume();

/** Calls `work` with one member after the other. The target is read each time, since a cluster may move. */
async function forever(work: (client: EtcdClient) => Promise<void>): Promise<never> {
  for (let turn = 0; ; turn += 1) {
    const { endpoints, tls } = JSON.parse(readFileSync(target, "utf8")) as { endpoints: string[]; tls?: object };
    const client = openClient(endpoints[turn % endpoints.length] ?? "", { tls: async () => tls, deadline: 2_000 });
    await work(client).catch(() => pause(500));
    await client.close();
  }
}

let written = 0;
async function write({ kv }: EtcdClient): Promise<void> {
  for (let left = 40; left > 0; left -= 1) {
    const key = `${prefix}${(written += 1)}`;
    const { header } = await kv.put(key, valueOf(key));
    print({ type: "written", key, revision: Number(header?.revision), cluster: String(header?.clusterId) });
    await pause(80);
  }
}

let next = 0n;
async function watch(client: EtcdClient): Promise<void> {
  const options = { rangeEnd: prefixEnd(prefix), startRevision: next, signal: AbortSignal.timeout(5_000) };
  try {
    for await (const { events, revision } of client.watch(prefix, options)) {
      for (const { kv } of events) print({ type: "watched", revision: Number(kv?.modRevision) });
      next = revision + 1n;
    }
  } catch (error) {
    if (!(error instanceof CompactedError)) throw error;
    print({ type: "compacted", revision: Number(next) });
    next = 0n;
  }
}

await Promise.all([forever(write), forever(watch)]);
