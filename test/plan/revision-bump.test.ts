import { expect, it } from "vitest";
import { revisionAfter } from "../../src/engine/plan/revision-bump.ts";

it("the revision is above what the cluster can have written since any known revision", () => {
  const backup = { revision: 7n, at: 0 };
  expect(revisionAfter([backup], 3_600_000)).toBe(1_360_000_007n);
  expect(revisionAfter([backup, { revision: 5_000_000_000n, at: 1_000 }], 1_000)).toBe(6_000_000_000n);
});

it("a clock that went back does not lower it", () => {
  expect(revisionAfter([{ revision: 7n, at: 86_400_000 }], 0)).toBe(1_000_000_007n);
});
