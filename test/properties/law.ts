import fc from "fast-check";
import { explores } from "../support/matrix.js";

/** Number of runs of each property. QUORATE_LAW_RUNS changes it. */
const runs = Number(process.env["QUORATE_LAW_RUNS"] ?? (explores ? 300 : 100));

const parameters = <T>(share: number, examples: readonly T[]): fc.Parameters<[T]> => ({
  numRuns: Math.max(1, Math.round(runs * share)) + examples.length,
  examples: examples.map((example): [T] => [example]),
});

/**
 * Checks a property. Fails with the seed and the smallest counterexample.
 * @param share of the runs, for slow properties
 */
export function law<T>(arbitrary: fc.Arbitrary<T>, holds: (value: T) => void, share = 1): void {
  fc.assert(fc.property(arbitrary, holds), parameters<T>(share, []));
}

/** Like `law`, for asynchronous checks. @param examples that every run includes */
export async function lawAsync<T>(
  arbitrary: fc.Arbitrary<T>,
  holds: (value: T) => Promise<void>,
  share = 1,
  examples: readonly T[] = [],
): Promise<void> {
  await fc.assert(fc.asyncProperty(arbitrary, holds), parameters<T>(share, examples));
}
