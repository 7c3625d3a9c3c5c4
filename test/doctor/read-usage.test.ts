import { expect, test } from "vitest";
import type { KeyReading, Kv } from "../../src/adapters/etcd/keys/api.js";
import { readKeys } from "../../src/adapters/etcd/keys/read-keys.js";
import type { MemberEvidence } from "../../src/engine/diagnosis/evidence/cluster-evidence.js";
import { readUsage } from "../../src/jobs/doctor/read-usage.js";
import type { ConnectionWorld } from "../../src/world/world.js";
import { healthy } from "./sample-evidence.js";

test("doctor asks for no large page where small keys come before large values", async () => {
  const sizes = [...Array<number>(100).fill(10), ...Array<number>(100).fill(1_000_000)];
  const large = Buffer.alloc(1_000_000);
  let largestPageBytes = 0;
  async function range(_key: unknown, { limit }: { limit: bigint }) {
    const count = BigInt(sizes.length);
    const values = sizes.splice(0, Number(limit)).map((size) => large.subarray(0, size));
    largestPageBytes = Math.max(largestPageBytes, Buffer.concat(values).length);
    const kvs = values.map((value) => ({ key: Buffer.from("/a"), value, version: 1n }));
    return { kvs, more: sizes.length > 0, count };
  }
  const member = { readKeys: (reading: KeyReading) => readKeys({ range } as unknown as Kv, reading) };
  const world = { cluster: { member: () => member } } as unknown as ConnectionWorld;
  const api = { state: "serving", url: "http://m1:2379", isLearner: false, databaseBytes: 100_000_000 };
  const members = [{ name: "m1", api }] as MemberEvidence[];
  const { usage } = await readUsage({ ...healthy, members }, world, 600_000);
  expect(usage?.total.keys).toBe(200);
  expect(largestPageBytes).toBeLessThan(20_000_000);
});
