/** Compares a list of a release, such as its flags, with today's. */
import { expect } from "vitest";

/** The first group of each match. */
export const all = (text: string, pattern: RegExp): string[] => [...text.matchAll(pattern)].map(([, found]) => found!);

/** Fails for an empty list too: then the release was not read properly. */
export function expectKept(released: readonly string[], today: readonly string[]): void {
  expect(released.length).toBeGreaterThan(0);
  expect(released.filter((one) => !today.includes(one))).toEqual([]);
}
