/** Fills, reads and damages the database of a local cluster. */
import { readFileSync, writeFileSync } from "node:fs";
import { op } from "../../etcd-client/client.ts";
import { databaseIn } from "../harms.ts";
import type { LocalCluster } from "./cluster.ts";

/** Writes values of 8 KiB under this many keys, once per round. */
export function fill(cluster: LocalCluster, keys: number, rounds: number): Promise<void> {
  return cluster.withClient(async ({ kv }) => {
    for (let round = 0; round < rounds; round += 1) {
      for (let from = 0; from < keys; from += 16) {
        const value = Buffer.alloc(8192, `${round} ${from} `);
        const some = Array.from({ length: Math.min(16, keys - from) }, (_, index) => from + index);
        await kv.txn({ success: some.map((key) => op.put(`fill/${key}`, value)) });
      }
    }
  });
}

/** All keys with their values, revisions and versions, by etcdctl. */
export async function contentOf(cluster: LocalCluster): Promise<unknown> {
  return (JSON.parse(await cluster.etcdctl("get", "", "--prefix", "-w", "json")) as { kvs: unknown }).kvs;
}

/** Replaces a value in the database file of a stopped member. @returns the number of replacements */
export function replaceValue(cluster: LocalCluster, member: string, from: string, to: string): number {
  const path = databaseIn(cluster.dataOf(member));
  const bytes = readFileSync(path);
  let changed = 0;
  for (let at = bytes.indexOf(from); at >= 0; at = bytes.indexOf(from, at + 1)) {
    bytes.write(to, at, "latin1");
    changed += 1;
  }
  writeFileSync(path, bytes);
  return changed;
}
