/** Reads a range of a running cluster in pages. For each page, etcd counts all keys up to the end of the range. */
import { setImmediate as nextTurn } from "node:timers/promises";
import { asEtcdError, EtcdError } from "../../adapters/etcd/cluster.ts";
import type { KeyValue, Kv } from "../../adapters/etcd/keys/api.ts";
import { prefixEnd } from "../../adapters/etcd/keys/bytes.ts";
import { isTooLarge } from "../../adapters/etcd/keys/error-names.ts";
import { commonPrefix } from "./key-selection.ts";

/** Pages grow towards this size. */
const pageBytes = 8 << 20;
const firstPageKeys = 32;
const mostPageKeys = 10_000;
/** A longer range is read in parts, since the counting would grow with the square of its length. */
const mostPagesInRange = 32;

export interface PagedRange {
  readonly key: Uint8Array;
  readonly rangeEnd: Uint8Array;
  readonly revision: bigint;
  readonly keysOnly: boolean;
}

type Page = readonly KeyValue[];

interface Part {
  readonly end: Uint8Array;
  /** A key from its beginning. */
  origin?: Uint8Array;
}

/**
 * etcd prepares the next page while the caller works on one.
 * @param failed throws the error for a request that has failed
 */
export async function* keyPages(
  kv: Pick<Kv, "range">,
  range: PagedRange,
  failed: (error: EtcdError) => never,
): AsyncGenerator<Page, void> {
  const pages = pagesOf(kv, range, failed);
  for (let page = await pages.next(); page.done !== true;) {
    const following = pages.next();
    // A caller that stops early never learns of this failure.
    following.catch(() => undefined);
    // The request leaves only when the event loop turns.
    await nextTurn();
    yield page.value;
    page = await following;
  }
}

async function* pagesOf(
  kv: Pick<Kv, "range">,
  { key: first, rangeEnd, revision, keysOnly }: PagedRange,
  failed: (error: EtcdError) => never,
): AsyncGenerator<Page, void> {
  /** The range, and the parts of it that are begun. The narrowest comes last. */
  const parts: Part[] = [{ end: rangeEnd }];
  let key = first;
  let limit = firstPageKeys;
  for (let part = parts.at(-1); part !== undefined; part = parts.at(-1)) {
    const options = { rangeEnd: part.end, revision, keysOnly, limit: BigInt(limit) };
    const page = await kv.range(key, options).catch(asEtcdError);
    if (page instanceof EtcdError) {
      limit = isTooLarge(page) && limit > 1 ? 1 : failed(page);
      continue;
    }
    yield page.kvs;
    const last = page.kvs.at(-1)?.key;
    if (!page.more || last === undefined) {
      key = part.end;
      parts.pop();
      continue;
    }
    const bytes = page.kvs.reduce((sum, one) => sum + one.key.length + one.value.length, 0);
    const fullPage = Math.min(mostPageKeys, Math.ceil((limit * pageBytes) / bytes));
    limit = Math.min(fullPage, 4 * limit);
    key = Buffer.concat([last, Buffer.of(0)]);
    part.origin ??= Uint8Array.from(last);
    // The keys are a tree of prefixes. The next part is the branch of the last key, where that forks from the origin.
    const end = prefixEnd(last.subarray(0, commonPrefix([last, part.origin]).length + 1));
    if (page.count > mostPagesInRange * fullPage && endsBefore(end, part.end)) parts.push({ end });
  }
}

const isOpen = (end: Uint8Array): boolean => end.length === 1 && end[0] === 0;

const endsBefore = (one: Uint8Array, other: Uint8Array): boolean =>
  !isOpen(one) && (isOpen(other) || Buffer.compare(one, other) < 0);
