import type { KeyValue } from "../../adapters/etcd/keys/api.ts";
import type { Bytes } from "../../adapters/etcd/keys/bytes.ts";
import { leaseText, type KeySet } from "./key-set.ts";
import { bytesField } from "./key-text.ts";

const mostBatchKeys = 256;
const mostBatchBytes = 1 << 20;

/**
 * The lines of an export, as values for JSON: a header, each lease before its first key, the keys, and a last line
 * with their number, by which an import recognizes a truncated file.
 */
export async function* exportKeys(set: KeySet, prefix: Bytes = ""): AsyncGenerator<object, void> {
  const start = Buffer.from(prefix).toString("base64");
  yield { format: 1, type: "keys", source: set.source, revision: String(set.revision), prefixBase64: start };
  const leases = new Set([0n]);
  let keys = 0;
  for await (const batch of batchesOf(set.list(prefix))) {
    const unknown = new Set(batch.map(({ lease }) => lease).filter((lease) => !leases.has(lease)));
    const ttls = new Map(await Promise.all(Array.from(unknown, async (id) => [id, await set.ttlOf(id)] as const)));
    for (const { key, value, lease } of batch) {
      if (!leases.has(lease)) yield { type: "lease", id: leaseText(lease), ttl: Number(ttls.get(lease)) };
      leases.add(lease);
      const entry = bytesField("value", value, bytesField("key", key, { type: "key" }));
      if (lease !== 0n) entry["lease"] = leaseText(lease);
      yield entry;
    }
    keys += batch.length;
  }
  yield { type: "end", keys };
}

/** Each TTL is a request to a running cluster, and those of a batch are asked at once. */
async function* batchesOf(kvs: AsyncIterable<KeyValue>): AsyncGenerator<readonly KeyValue[], void> {
  let batch: KeyValue[] = [];
  let bytes = 0;
  for await (const kv of kvs) {
    batch.push(kv);
    bytes += kv.value.length;
    if (batch.length < mostBatchKeys && bytes < mostBatchBytes) continue;
    yield batch;
    batch = [];
    bytes = 0;
  }
  yield batch;
}
