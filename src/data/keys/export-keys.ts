import type { Bytes } from "../../adapters/etcd/keys/bytes.js";
import { leaseText, type KeySet } from "./key-set.js";
import { bytesField } from "./key-text.js";

/**
 * The lines of an export, as values for JSON: a header, each lease before its first key, the keys, and a last line
 * with their number, by which an import recognizes a truncated file.
 */
export async function* exportKeys(set: KeySet, prefix: Bytes = ""): AsyncGenerator<object, void> {
  const start = Buffer.from(prefix).toString("base64");
  yield { format: 1, type: "keys", source: set.source, revision: String(set.revision), prefixBase64: start };
  const leases = new Set([0n]);
  let keys = 0;
  for await (const { key, value, lease } of set.list(prefix)) {
    if (!leases.has(lease)) yield { type: "lease", id: leaseText(lease), ttl: Number(await set.ttlOf(lease)) };
    leases.add(lease);
    keys += 1;
    const entry = bytesField("value", value, bytesField("key", key, { type: "key" }));
    if (lease !== 0n) entry["lease"] = leaseText(lease);
    yield entry;
  }
  yield { type: "end", keys };
}
