/** Reads the keys and values of one member. The reads are local and small, so they need no quorum and delay nobody. */
import { asEtcdError, EtcdError } from "../cluster.ts";
import type { KeyReading, Kv } from "./api.ts";
import { prefixRange } from "./bytes.ts";
import { isTooLarge } from "./error-names.ts";

const mostBytes = 128 * 2 ** 20;
const pageBytes = 2 ** 20;
const firstPageKeys = 4;
const mostPageKeys = 2_000;

/**
 * Each page has the newest revision, so no compaction can end the reading.
 * @returns whether all keys were read
 * @throws EtcdError when a page fails, unless a later one than the first only takes too long
 */
export async function readKeys(kv: Kv, reading: KeyReading): Promise<boolean> {
  const { deadline, forMs, mostKeys = Infinity, storedBytes = 0n, mostPageBytes = 4 * pageBytes, onKey } = reading;
  const begun = performance.now();
  const leftOf = (ms: number): number => Math.ceil(ms - (performance.now() - begun));
  const { key: first, rangeEnd } = prefixRange("");
  let key = first;
  let limit = firstPageKeys;
  let total = 0;
  let averageBytes: number | undefined;
  do {
    const call = { deadline: Math.max(1, leftOf(deadline)) };
    const page = await kv.range(key, { rangeEnd, limit: BigInt(limit), serializable: true }, call).catch(asEtcdError);
    if (page instanceof EtcdError) {
      if (total > 0 && page.kind === "deadline") return false;
      // The values may be far larger than those of the page before.
      if (!isTooLarge(page) || limit === 1) throw page;
      limit = 1;
      continue;
    }
    const before = total;
    for (const one of page.kvs) {
      onKey?.(one);
      total += one.key.length + one.value.length;
    }
    const last = page.kvs.at(-1);
    if (!page.more || last === undefined) return true;
    if (page.count > mostKeys) return false;
    key = Buffer.concat([last.key, Buffer.of(0)]);
    // The pages that were read say nothing about the values that follow, but the database's size does.
    averageBytes ??= Number(storedBytes / page.count);
    const mostOfAverage = Math.max(firstPageKeys, Math.ceil(mostPageBytes / averageBytes));
    limit = Math.min(mostPageKeys, mostOfAverage, 4 * limit, Math.ceil((limit * pageBytes) / (total - before)));
  } while (total < mostBytes && leftOf(forMs) > 0);
  return false;
}
