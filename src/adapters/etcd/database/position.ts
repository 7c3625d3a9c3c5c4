/**
 * Finds the revision of a snapshot while it streams by, since etcd does not say at which one it took it. It is the
 * last key of the bucket "key" (server/storage/mvcc/kvstore.go, restore). One number per page is enough to find that.
 */
import { elementBytes, headerBytes, Sieve, u32, u64, type Pages } from "./pages.ts";
import { bucketsIn } from "./bolt-tree.ts";
import { bucketOf, sourceOf } from "./stored-members.ts";

export interface Position {
  readonly revision: bigint;
  /** 0n: never compacted. It includes a compaction that was begun, which etcd finishes at its start. */
  readonly compactRevision: bigint;
  /** The last applied Raft entry. etcd 3.4 does not store its term. */
  readonly index: bigint;
  readonly term: bigint | undefined;
}

/** The revision of a database without keys. */
const firstRevision = 1n;

/** All three functions throw RangeError when the stream is not an etcd database. */
export function positionReader(): { push(bytes: Uint8Array): void; end(): Position; pages(): Pages } {
  /** By page: the revision of a leaf's last key, or the negated number of a branch's last child. */
  let lastOf = new BigInt64Array(1024);
  const sieve: Sieve = new Sieve(({ number, isLeaf, count }, stream) => {
    if (number >= lastOf.length) {
      const shorter = lastOf;
      lastOf = new BigInt64Array(2 * number);
      lastOf.set(shorter);
    }
    if (count === 0) {
      lastOf[number] = firstRevision;
      return;
    }
    const lastAt = number * stream.pageBytes + headerBytes + (count - 1) * elementBytes;
    stream.read(lastAt, elementBytes, (element) => {
      if (isLeaf) stream.read(lastAt + u32(sieve, element, 4), 8, (key) => (lastOf[number] = key.readBigInt64BE()));
      else lastOf[number] = -u64(sieve, element, 8);
    });
  });
  return {
    push: (bytes) => sieve.push(bytes),
    pages: () => sieve.end(),
    end() {
      const pages = sieve.end();
      const meta = bucketOf(pages, "meta");
      const stored = (key: string): bigint | undefined => meta.get(key)?.readBigInt64BE();
      const bucket = bucketsIn(sourceOf(pages)).find(({ key }) => key.toString() === "key");
      if (bucket === undefined) throw new RangeError("the database file has no keys");
      let last = -u64(pages, bucket.value, 0);
      if (last === 0n) {
        const key = [...bucketOf(pages, "key").keys()].at(-1);
        last = key === undefined ? firstRevision : Buffer.from(key, "latin1").readBigInt64BE();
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
