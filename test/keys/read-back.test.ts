import { expect, test } from "vitest";
import { EtcdError } from "../../src/adapters/etcd/cluster.ts";
import type { Kv } from "../../src/adapters/etcd/keys/api.ts";
import { readKeys } from "../../src/adapters/etcd/keys/read-keys.ts";
import { grpcStatus } from "../../src/adapters/etcd/transport/status.ts";

test("a page that is too large for one answer is read key by key, and does not count against the member", async () => {
  const limits: unknown[] = [];
  async function range(_key: unknown, { limit }: { limit: bigint }) {
    limits.push(limit);
    if (limit > 1n) throw new EtcdError("status", "the server sent too much", grpcStatus.RESOURCE_EXHAUSTED);
    return { kvs: [{ key: Buffer.from("a"), value: Buffer.from("b") }], more: false, count: 1n };
  }
  expect(await readKeys({ range } as unknown as Kv, { deadline: 600_000, forMs: 600_000 })).toBe(true);
  expect(limits).toEqual([4n, 1n]);
});

test("small keys at the start of a database of large values lead to no large page", async () => {
  let left = 300n;
  let largest = 0n;
  async function range(_key: unknown, { limit }: { limit: bigint }) {
    if (limit > largest) largest = limit;
    const count = left;
    left -= limit;
    return { kvs: [{ key: Buffer.from("a"), value: Buffer.from("b") }], more: left > 0n, count };
  }
  const reading = { deadline: 600_000, forMs: 600_000, storedBytes: 200_000_000n };
  expect(await readKeys({ range } as unknown as Kv, reading)).toBe(true);
  expect(largest).toBeLessThan(10n);
});
