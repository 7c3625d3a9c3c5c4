/**
 * Finds the revision of a snapshot while it streams by, since etcd does not say at which one it took it. It is the
 * last key of the bucket "key" (server/storage/mvcc/kvstore.go, restore). One number per page is enough to find that.
 */
import { elementBytes, headerBytes, pageKind, Sieve, u16, u32, u64 } from "./pages.js";
import { bucketsIn } from "./bolt-tree.js";
import { bucketOf, sourceOf } from "./stored-members.js";

export interface Position {
  readonly revision: bigint;
  /** 0n: never compacted. It includes a compaction that was begun, which etcd finishes at its start. */
  readonly compactRevision: bigint;
  /** The last applied Raft entry. etcd 3.4 does not store its term. */
  readonly index: bigint;
  readonly term: bigint | undefined;
}

/** Both functions throw RangeError when the stream is not an etcd database. */
export function positionReader(): { push(bytes: Uint8Array): void; end(): Position } {
  /** By page: the revision of a leaf's last key, or the negated number of a branch's last child. */
  let lastOf = new BigInt64Array(1024);
  /** Last keys that end in a later page, by the number of that page. */
  const awaited = new Map<number, { readonly leaf: number; readonly end: number }[]>();
  let previous: Buffer = Buffer.alloc(8);
  const sieve: Sieve = new Sieve((number, page) => {
    if (number === lastOf.length) {
      const shorter = lastOf;
      (lastOf = new BigInt64Array(2 * number)).set(shorter);
    }
    const [kind, last] = [u16(sieve, page, 8), headerBytes + (u16(sieve, page, 10) - 1) * elementBytes];
    // Free pages and values that look like pages are read too, but the tree does not lead to them.
    if (last >= headerBytes && last + elementBytes <= page.length) {
      if (kind === pageKind.branch) lastOf[number] = -u64(sieve, page, last + 8);
      else if (kind === pageKind.leaf && u64(sieve, page, 0) === BigInt(number)) {
        const lastByte = last + u32(sieve, page, last + 4) + 7;
        const at = number + Math.floor(lastByte / page.length);
        awaited.set(at, [...(awaited.get(at) ?? []), { leaf: number, end: (lastByte % page.length) + 1 }]);
      }
    }
    for (const { leaf, end } of awaited.get(number) ?? [])
      lastOf[leaf] =
        end >= 8 ? page.readBigInt64BE(end - 8) : Buffer.concat([previous.subarray(end - 8), page], 8).readBigInt64BE();
    awaited.delete(number);
    previous = page;
  });
  return {
    push: (bytes) => sieve.push(bytes),
    end() {
      const pages = sieve.end();
      const meta = bucketOf(pages, "meta");
      const stored = (key: string): bigint | undefined => meta.get(key)?.readBigInt64BE();
      const bucket = bucketsIn(sourceOf(pages)).find(({ key }) => key.toString() === "key");
      if (bucket === undefined) throw new RangeError("the database file has no keys");
      let last = -u64(pages, bucket.value, 0);
      if (last === 0n) {
        const key = [...bucketOf(pages, "key").keys()].at(-1);
        last = key === undefined ? 1n : Buffer.from(key, "latin1").readBigInt64BE();
      }
      for (let depth = 0; last < 0n && depth < 32; depth += 1) last = lastOf[Number(-last)] ?? 0n;
      if (last <= 0n) throw new RangeError("the keys of the database file cannot be followed to their end");
      const compactRevision = higher(stored("finishedCompactRev") ?? 0n, stored("scheduledCompactRev") ?? 0n);
      const index = stored("consistent_index") ?? 0n;
      return { revision: higher(last, compactRevision), compactRevision, index, term: stored("term") };
    },
  };
}

const higher = (a: bigint, b: bigint): bigint => (a > b ? a : b);
