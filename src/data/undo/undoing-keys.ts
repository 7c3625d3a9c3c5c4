/** The values that undo deletions, as the keys that a restore reads. */
import { nameOf } from "../../adapters/etcd/database/key-index.ts";
import type { KeyValue } from "../../adapters/etcd/keys/api.ts";
import { bytesOf } from "../../adapters/etcd/keys/bytes.ts";
import { endedLeaseTtl, type KeySet } from "../keys/key-set.ts";
import type { Candidate } from "./candidates.ts";
import type { KeyHistory } from "./history.ts";

/**
 * @param chosen the newest first, whose values win
 * @param present for a namespace: the cluster's keys, which stand in for all that the deletion has not touched
 */
export function undoingKeys(chosen: readonly Candidate[], histories: readonly KeyHistory[], present?: KeySet): KeySet {
  const values = new Map<string, KeyValue>();
  for (const some of chosen.toReversed().flatMap((one) => [one.surroundings, one.values]))
    for (const [key, { kv }] of some) values.set(key, kv);
  const names = [...values.keys()].sort();
  const ids = chosen.map(({ deletion }) => deletion.id).join(", ");
  return {
    source: `the history before deletion ${ids}`,
    revision: histories[0]?.last ?? 0n,
    isPartial: true,
    async *list(prefix, only) {
      const start = nameOf(bytesOf(prefix));
      const own = names.filter((name) => name.startsWith(start)).reverse();
      function* upTo(end?: string): Generator<KeyValue> {
        while (own.length > 0 && (end === undefined || (own.at(-1) ?? "") <= end)) {
          const kv = values.get(own.pop() ?? "");
          if (kv !== undefined) yield kv;
        }
      }
      for await (const kv of present?.list(prefix, only) ?? []) {
        yield* upTo(nameOf(kv.key));
        if (!values.has(nameOf(kv.key))) yield kv;
      }
      yield* upTo();
    },
    get: async (key) => values.get(nameOf(bytesOf(key))) ?? present?.get(key),
    ttlOf: async (lease) => histories.find(({ leases }) => leases.has(lease))?.leases.get(lease) ?? endedLeaseTtl,
  };
}
