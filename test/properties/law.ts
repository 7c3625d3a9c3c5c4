import * as fc from "fast-check";
import { explores } from "../support/matrix.ts";

/** Number of runs of each property. QUORATE_LAW_RUNS changes it. */
const runs = Number(process.env["QUORATE_LAW_RUNS"] ?? (explores ? 300 : 100));

/**
 * Checks a property. Fails with the seed and the smallest counterexample.
 * @param share of the runs, for slow properties
 * @param examples that every run includes
 */
export function law<T>(
  arbitrary: fc.Arbitrary<T>,
  holds: (value: T) => void | Promise<void>,
  share = 1,
  examples: readonly T[] = [],
): Promise<void> {
  return fc.assert(
    fc.property(arbitrary, (value) => holds(value)),
    {
      numRuns: Math.max(1, Math.round(runs * share)) + examples.length,
      examples: examples.map((example): [T] => [example]),
    },
  );
}
