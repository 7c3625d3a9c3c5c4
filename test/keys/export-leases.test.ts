import { setImmediate as nextTurn } from "node:timers/promises";
import { expect, test } from "vitest";
import { KeyValue } from "../../src/adapters/etcd/proto/kv.ts";
import { exportKeys } from "../../src/data/keys/export-keys.ts";
import type { KeySet } from "../../src/data/keys/key-set.ts";

test("an export asks for many TTLs at once, each once, and has each lease right before its first key", async () => {
  const leases = Array.from({ length: 1_000 }, (_, number) => BigInt(1 + (number % 600)));
  const asked = { all: 0, open: 0, most: 0 };
  const set: KeySet = {
    source: "the test",
    revision: 1n,
    async *list() {
      for (const [number, lease] of leases.entries()) yield KeyValue.create({ key: Buffer.from(`${number}`), lease });
    },
    get: async () => undefined,
    async ttlOf(lease) {
      asked.all += 1;
      asked.open += 1;
      asked.most = Math.max(asked.most, asked.open);
      await nextTurn();
      asked.open -= 1;
      return 10n * lease;
    },
  };
  const entries: object[] = [];
  for await (const entry of exportKeys(set)) entries.push(entry);
  const expected = leases.flatMap((lease, number) => {
    const key = { type: "key", key: `${number}`, value: "", lease: lease.toString(16) };
    return number < 600 ? [{ type: "lease", id: key.lease, ttl: 10 * Number(lease) }, key] : [key];
  });
  expect(entries.slice(1)).toEqual([...expected, { type: "end", keys: 1_000 }]);
  expect(asked).toEqual({ all: 600, open: 0, most: 256 });
});
