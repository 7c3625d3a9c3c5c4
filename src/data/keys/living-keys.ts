import { QuorateError } from "../../base/errors/errors.js";
import { asEtcdError, EtcdError, type Member } from "../../adapters/etcd/cluster.js";
import type { KeyValue } from "../../adapters/etcd/keys/api.js";
import { prefixRange, type Bytes } from "../../adapters/etcd/keys/bytes.js";
import { isTooLarge } from "../../adapters/etcd/keys/error-names.js";
import { endedLeaseTtl, type KeySet } from "./key-set.js";

/** Pages grow towards this size, because etcd counts all remaining keys for each page. */
const pageBytes = 8 << 20;
const firstPageKeys = 32;
const mostPageKeys = 10_000;

/**
 * The keys of a running cluster, read in pages that all have the same revision.
 * @param at the newest revision by default
 * @param readable a prefix that the user may read
 * @throws QuorateError E_KEYS_READ, also from the methods
 */
export async function livingKeys(member: Member, source: string, at?: bigint, readable: Bytes = ""): Promise<KeySet> {
  const { kv, lease } = await member.keys();
  const failed = (error: unknown): never => {
    throw new QuorateError("E_KEYS_READ", `${source}: ${asEtcdError(error).message}`);
  };
  const { header } = await kv.range(prefixRange(readable).key, { revision: at ?? 0n, keysOnly: true }).catch(failed);
  const revision = at ?? header?.revision ?? 0n;
  async function* pages(first: Uint8Array, rangeEnd: Uint8Array, keysOnly: boolean): AsyncGenerator<KeyValue, void> {
    let key = first;
    for (let limit = firstPageKeys; ;) {
      const page = await kv.range(key, { rangeEnd, revision, keysOnly, limit: BigInt(limit) }).catch(asEtcdError);
      if (page instanceof EtcdError) {
        limit = isTooLarge(page) && limit > 1 ? 1 : failed(page);
        continue;
      }
      yield* page.kvs;
      const last = page.kvs.at(-1);
      if (!page.more || last === undefined) return;
      key = Buffer.concat([last.key, Buffer.of(0)]);
      const bytes = page.kvs.reduce((sum, one) => sum + one.key.length + one.value.length, 0);
      limit = Math.min(mostPageKeys, 4 * limit, Math.ceil((limit * pageBytes) / bytes));
    }
  }
  return {
    source,
    revision,
    async *list(prefix, only) {
      const { key: first, rangeEnd } = prefixRange(prefix);
      if (only === undefined) return yield* pages(first, rangeEnd, false);
      // Values are fetched for each run of wanted neighbours.
      let runStart: Uint8Array | undefined;
      for await (const { key } of pages(first, rangeEnd, true)) {
        if (only(Buffer.from(key).toString("latin1"))) runStart ??= key;
        else if (runStart !== undefined) {
          yield* pages(runStart, key, false);
          runStart = undefined;
        }
      }
      if (runStart !== undefined) yield* pages(runStart, rangeEnd, false);
    },
    get: async (key) => (await kv.range(key, { revision }).catch(failed)).kvs[0],
    ttlOf: async (id) => (await lease.timeToLive(id).catch(failed)).grantedTTL || endedLeaseTtl,
  };
}
