/**
 * Checks the oracle with a model of etcd: it accepts the model's histories, and detects every mutation of them.
 * @module-tag slow
 */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { law } from "../properties/law.ts";
import { modelHistory, randomFrom } from "./model-history.ts";
import { mutations } from "./mutations.ts";
import { judge } from "../../src/jobs/drill/oracle/judge.ts";

const lax = { failed: Number.MAX_SAFE_INTEGER, perClient: 0 };
const seeds = fc.integer({ min: 0, max: 2 ** 31 });

describe("the model's histories", () => {
  it("are accepted by the oracle", async () => {
    await law(seeds, (seed) => {
      expect(judge(modelHistory(seed), lax)).toMatchObject({ outcome: "held", findings: [] });
    });
  });

  it("include failures, late writes, writes that no client saw, and writes that were sent twice", () => {
    const histories = Array.from({ length: 50 }, (_, seed) => modelHistory(seed));
    const writes = histories.flatMap((history) =>
      history.writes.map((write) => {
        const event = history.watches.at(-1)?.events.find(({ value }) => value === write.value);
        return { ...write, event };
      }),
    );
    expect(writes.some(({ failure, event }) => failure !== undefined && event === undefined)).toBe(true);
    expect(writes.some(({ failure, event }) => failure !== undefined && event !== undefined)).toBe(true);
    expect(writes.some(({ revision = 0, seen = 0 }) => seen > revision && revision > 0)).toBe(true);
    expect(writes.some(({ keys }) => keys.length === 2)).toBe(true);
  });
});

describe("the oracle detects in any history that", () => {
  it.each(mutations.map((mutation) => [mutation.name, mutation] as const))("%s", async (_, { kinds, apply }) => {
    let tried = 0;
    await law(
      seeds,
      (seed) => {
        const random = randomFrom(seed);
        const pick = <T>(list: readonly T[]): T | undefined => list[Math.floor(random() * list.length)];
        const illegal = apply(modelHistory(seed), pick);
        if (illegal === undefined) return;
        tried += 1;
        const found = judge(illegal, lax).findings.map(({ kind }) => kind);
        expect(found.filter((kind) => kinds.includes(kind))).not.toEqual([]);
      },
      0.2,
    );
    expect(tried).toBeGreaterThan(0);
  });
});
