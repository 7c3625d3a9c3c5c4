import { expect, test } from "vitest";
import type { KeyReading, Kv } from "../../src/adapters/etcd/keys/api.ts";
import { readKeys } from "../../src/adapters/etcd/keys/read-keys.ts";
import type { MemberEvidence } from "../../src/engine/diagnosis/evidence/cluster-evidence.ts";
import { readUsage } from "../../src/jobs/doctor/read-usage.ts";
import type { ConnectionWorld } from "../../src/world/world.ts";
import { healthy } from "./sample-evidence.ts";

const values = (count: number, bytes: number) => Array<Buffer>(count).fill(Buffer.alloc(bytes));

/** @returns the bytes of each page, when doctor has read all values */
async function pagesFor(stored: readonly Buffer[], databaseBytes: number) {
  const left = [...stored];
  const pages: number[] = [];
  async function range(_key: unknown, { limit }: { limit: bigint }) {
    const count = BigInt(left.length);
    const kvs = left.splice(0, Number(limit)).map((value) => ({ key: Buffer.from("/a"), value, version: 1n }));
    pages.push(kvs.reduce((sum, { value }) => sum + value.length, 0));
    return { kvs, more: left.length > 0, count };
  }
  const member = { readKeys: (reading: KeyReading) => readKeys({ range } as unknown as Kv, reading) };
  const world = { cluster: { member: () => member } } as unknown as ConnectionWorld;
  const api = { state: "serving", url: "http://m1:2379", isLearner: false, databaseBytes };
  const members = [{ name: "m1", api }] as MemberEvidence[];
  const { usage } = await readUsage({ ...healthy, members }, world, 600_000);
  expect(usage?.total.keys).toBe(stored.length);
  return pages;
}

test("small keys before large values lead to no page with all of these", async () => {
  const pages = await pagesFor([...values(20, 10), ...values(120, 1_000_000)], 120_000_000);
  expect(Math.max(...pages)).toBeLessThan(50_000_000);
});

test("a database that is full of history is still read in pages of about 1 MiB", async () => {
  const pages = await pagesFor(values(30_000, 3_000), 2_000_000_000);
  expect(pages.length).toBeLessThan(100);
});
