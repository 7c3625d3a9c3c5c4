import { QuorateError } from "../../base/errors/errors.ts";
import { asEtcdError, type Member } from "../../adapters/etcd/cluster.ts";
import { nameOf } from "../../adapters/etcd/database/key-index.ts";
import type { KeyValue } from "../../adapters/etcd/keys/api.ts";
import { prefixRange, type Bytes } from "../../adapters/etcd/keys/bytes.ts";
import { keyPages } from "./key-pages.ts";
import { endedLeaseTtl, type KeySet } from "./key-set.ts";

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
  const pages = (key: Uint8Array, rangeEnd: Uint8Array, keysOnly: boolean): AsyncGenerator<readonly KeyValue[], void> =>
    keyPages(kv, { key, rangeEnd, revision, keysOnly }, failed);
  /** Values are fetched for each run of wanted neighbours. */
  async function* wantedPages(
    first: Uint8Array,
    rangeEnd: Uint8Array,
    only: (key: string) => boolean,
  ): AsyncGenerator<readonly KeyValue[], void> {
    let runStart: Uint8Array | undefined;
    for await (const page of pages(first, rangeEnd, true))
      for (const { key } of page) {
        if (only(nameOf(key))) runStart ??= key;
        else if (runStart !== undefined) {
          yield* pages(runStart, key, false);
          runStart = undefined;
        }
      }
    if (runStart !== undefined) yield* pages(runStart, rangeEnd, false);
  }
  return {
    source,
    revision,
    async *list(prefix, only) {
      const { key, rangeEnd } = prefixRange(prefix);
      const chosen = only === undefined ? pages(key, rangeEnd, false) : wantedPages(key, rangeEnd, only);
      for await (const page of chosen) for (const one of page) yield one;
    },
    get: async (key) => (await kv.range(key, { revision }).catch(failed)).kvs[0],
    ttlOf: async (id) => (await lease.timeToLive(id).catch(failed)).grantedTTL || endedLeaseTtl,
  };
}
