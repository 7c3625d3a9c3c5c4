/** Fills a cluster's database with half a gigabyte of data. */
import { op, openClient } from "../test/etcd-client/client.ts";
import { asSoonAsAllowed } from "./as-soon-as-allowed.ts";
import type { Identity } from "./anchors/raw-read.ts";

/** Number of keys; with values of 2 kB, the database has 494 MB. QUORATE_BENCH_MB sets another size. */
const keys = 240 * Number(process.env["QUORATE_BENCH_MB"] ?? 500);
const valueBytes = 2_000;
/** Keys per transaction (etcd accepts 128), and concurrent transactions. */
const together = 120;
const parallel = 4;

/** Takes about half a minute. @throws Error when a write fails */
export async function fill(url: string, identity: Identity | undefined): Promise<void> {
  const client = openClient(url, { tls: async () => identity, deadline: 60_000 });
  let next = 0;
  const writer = async (): Promise<void> => {
    for (let from = next; from < keys; from = next) {
      next += together;
      const value = Buffer.alloc(valueBytes, `${from} `);
      const puts = Array.from({ length: Math.min(together, keys - from) }, (_, index) =>
        op.put(`fill/${from + index}`, value),
      );
      // This load can cause a change of leader. The same keys can safely be written again.
      await asSoonAsAllowed(() => client.kv.txn({ success: puts }));
    }
  };
  try {
    await Promise.all(Array.from({ length: parallel }, writer));
  } finally {
    await client.close();
  }
}
