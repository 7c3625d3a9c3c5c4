import { expect, it } from "vitest";
import { wasBroughtIn } from "../../src/data/lineage/compare.ts";
import { positionAfter, positionAt } from "../../src/engine/recovery/index-jump.ts";

const now = Date.UTC(2027, 0, 1);

it("a second restore of one backup exceeds what the first can have reached, although nothing tells of that", () => {
  const first = positionAfter(1_000_000_007n, { indexes: [9n], now });
  const second = positionAfter(1_000_000_007n, { indexes: [9n], now: now + 60_000 });
  expect(second.index).toBeGreaterThan(first.index + 60n * 50_000n);
  expect(second.revision).toBeGreaterThan(first.revision + 60n * 50_000n);
});

it("a repair soon after another one does not run ahead of the clock", () => {
  const first = positionAfter(7n, { indexes: [], now });
  const second = positionAfter(7n, { indexes: [first.index + 300n], now: now + 5_000 });
  expect(positionAfter(7n, { indexes: [], now: now + 10_000 }).index).toBeGreaterThan(second.index + 300n);
});

it("a known index counts where the clock is behind", () => {
  const { index } = positionAfter(7n, { indexes: [], now });
  expect(positionAfter(7n, { indexes: [9n, index], now: 0 }).index).toBeGreaterThan(index + 1_000_000n);
});

it("the revision stays as far above the index as 0.5.0 expects of restored data", () => {
  const positions = [
    positionAfter(7n, { indexes: [9n], now }),
    positionAfter(7n, { indexes: [2n ** 50n], now }),
    positionAt(1_000_000_007n, [9n], true),
  ];
  for (const { revision, index } of positions) {
    expect(revision - index).toBeGreaterThan(500_000_000n);
    expect(wasBroughtIn({ revision, raftIndex: index }, undefined)).toBe(true);
  }
});

it("a chosen revision stays, and the index passes it only for clients with tokens", () => {
  expect(positionAt(7n, [300n], false)).toEqual({ revision: 7n, index: 0n });
  expect(positionAt(7n, [300n], true)).toEqual({ revision: 7n, index: 10_000_300n });
});
