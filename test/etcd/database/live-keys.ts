import type { BoltFile } from "../../../src/adapters/etcd/database/bolt-file.ts";
import { nameOf } from "../../../src/adapters/etcd/database/key-index.ts";
import { changesIn } from "../../../src/adapters/etcd/database/mvcc.ts";

/** The names of the keys that exist at a revision, by default the newest. */
export function liveKeys(file: BoltFile, at?: bigint): Set<string> {
  const names = new Set<string>();
  for (const { revision, deleted, kv } of changesIn(file)) {
    if (at !== undefined && revision > at) break;
    if (deleted) names.delete(nameOf(kv.key));
    else if (kv.key.length > 0) names.add(nameOf(kv.key));
  }
  return names;
}
