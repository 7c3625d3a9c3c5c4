import { expect, it } from "vitest";
import { emptyTrail, extendTrail } from "../../src/adapters/etcd/wal/entry-trail.ts";

const entry = (index: number, data: Uint8Array) => ({ term: 2n, index: BigInt(index), isChange: false, data });

it("the trail of a long log holds no chunk of its file", () => {
  const trail = emptyTrail();
  const chunk = new Uint8Array(1 << 20);
  for (let index = 1; index <= 40; index += 1) extendTrail(trail, entry(index, chunk));
  expect(trail.recent.map(({ data }) => data.buffer === chunk.buffer)).toEqual(Array(16).fill(false));
});

it("recent entries keep their data, whatever their sizes, and however often later ones are replaced", () => {
  const trail = emptyTrail();
  const sizes = [2 << 20, 0, 1_900_000, 700, 2_000_000, 1_500_000, 90_000];
  const written = new Map<bigint, Buffer>();
  for (let turn = 1; turn <= 150; turn += 1) {
    const index = turn < 100 ? turn : 100 + ((turn - 100) % 3);
    const data = Buffer.alloc(turn === 50 ? 5 << 20 : sizes[turn % sizes.length]!, turn);
    written.set(BigInt(index), data);
    extendTrail(trail, entry(index, data));
    expect(trail.recent.every((one) => written.get(one.index)!.equals(one.data))).toBe(true);
  }
});
