/** What varies a test. The fixed sets run the same cells every time; `npm run test:explore` runs all, with new seeds. */
import { createHash } from "node:crypto";
import { minorVersions } from "./etcd-binaries.ts";

const explored = process.env["QUORATE_EXPLORE"] ?? "";

export const explores: boolean = explored !== "";

/** For everything that is generated at random. */
export const seed: number = explores ? Number(explored) : 1;

/** @returns the fixed cell, or all of them in an exploration */
export function oneOf<T>(fixed: T, every: readonly T[]): readonly T[] {
  return explores ? every : [fixed];
}

/** @param every the versions on which the test can pass */
export function onVersion(fixed: string, every: readonly string[] = minorVersions): readonly string[] {
  return oneOf(fixed, every);
}

/** @returns 1 to `count` */
export const everyPoint = (count: number): number[] => Array.from({ length: count }, (_, index) => index + 1);

/**
 * @param label shifts the cells, so that the tests of one file do not all have the same
 * @returns at most so many cells, evenly spread, or all of them in an exploration
 */
export function spread<T>(label: string, cells: readonly T[], most: number): readonly T[] {
  if (explores) return cells;
  const stride = Math.ceil(cells.length / most);
  const first = createHash("sha256").update(label).digest().readUInt32BE() % stride;
  return cells.filter((_, index) => index % stride === first);
}

/** Like `spread`, of 1 to `count`, such as the step boundaries of a run. */
export function spreadPoints(label: string, count: number, most: number): readonly number[] {
  return spread(label, everyPoint(count), most);
}

/** For a test that has room for only one of its cells. */
export function bySeed<T>(cells: readonly T[]): T {
  return cells[seed % cells.length] as T;
}
