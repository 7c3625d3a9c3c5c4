/**
 * Selects the cells of a test matrix that this run includes. `npm test` runs a part of each large matrix. The part
 * depends on the number of commits, so that all cells are covered in turn. `npm run test:full`, and vitest called
 * directly, run all cells.
 */
import { createHash } from "node:crypto";
import { fileOf, groups, type Tier } from "./long-files.js";

/** "all", a number of commits, or any other text, whose hash is used as the number of commits. */
const runSeed = process.env["QUORATE_SAMPLE"] ?? "all";

/** False when this run includes only samples. */
export const runsEverything = runSeed === "all";

const numberOf = (text: string): number => createHash("sha256").update(text).digest().readUInt32BE();

/** The number of turns that cover all cells of a matrix, by its name. */
const periods = new Map<string, number>();

/** The test file with this matrix runs once in this number of commits. */
const periodOfFile = (name: string): number =>
  Object.values(groups).find((all) => all.flat().some((file) => name === file || name.startsWith(`${file}/`)))
    ?.length ?? 1;

/**
 * The matrix `outer/inner` runs only for one cell of `outer`, so its next turn begins after `outer` has covered all
 * cells. Otherwise some pairs of cells might never run.
 */
function turnOf(name: string, seed: string): number {
  const commits = /^\d{1,9}$/.test(seed) ? Number(seed) : numberOf(seed);
  return Math.floor(commits / commitsPerTurn(name));
}

function commitsPerTurn(name: string): number {
  const outer = [...periods].filter(([other]) => name.startsWith(`${other}/`));
  return outer.reduce((product, [, period]) => product * period, periodOfFile(name));
}

/** @returns a number from 0 to `count` - 1, which increases by `step` in each turn; 0 when everything runs */
export function sampleOffset(name: string, count: number, seed = runSeed, step = 1): number {
  if (seed === "all" || count < 1) return 0;
  return (turnOf(name, seed) * step + numberOf(name)) % count;
}

/** Every test runs at least once in so many commits. */
const longestWait = 12;

/**
 * For a matrix whose cells are different tests, such as faults or layouts.
 * @returns so many of them that each runs within `longestWait` commits
 */
export function inTurn<T>(name: string, tests: readonly T[], seed = runSeed): readonly T[] {
  const turns = Math.max(1, Math.floor(longestWait / commitsPerTurn(name)));
  return sampled(name, tests, Math.ceil(tests.length / turns), seed);
}

/**
 * For a matrix whose cells vary one test, such as versions of etcd.
 * @param name name of the matrix, which determines its first cell; that of its test file if that is in long-files.ts
 * @param count number of cells in a sample
 * @returns `count` adjacent cells, in the order of `cells`; all cells when everything runs
 */
export function sampled<T>(name: string, cells: readonly T[], count = 1, seed = runSeed): readonly T[] {
  if (seed === "all" || count >= cells.length) return cells;
  periods.set(name, Math.ceil(cells.length / count));
  const first = sampleOffset(name, cells.length, seed, count);
  return cells.filter((_, index) => (index - first + cells.length) % cells.length < count);
}

/**
 * @param count number of points, such as the step boundaries of a run
 * @param most maximum number of points in a sample
 * @returns numbers from 1 to `count`, evenly spread; all of them when everything runs
 */
export function sampledPoints(name: string, count: number, most: number, seed = runSeed): readonly number[] {
  const points = Array.from({ length: count }, (_, index) => index + 1);
  const stride = seed === "all" ? 1 : Math.ceil(count / most);
  periods.set(name, stride);
  const first = sampleOffset(name, stride, seed);
  return points.filter((_, index) => index % stride === first);
}

/** @returns the test files of long-files.ts that this run skips */
export function leftOut(tier: Tier, seed?: string): string[] {
  const taken = sampled<readonly string[]>(`files/${tier}`, groups[tier], 1, seed);
  return groups[tier].flatMap((group) => (taken.includes(group) ? [] : group.map((name) => fileOf(tier, name))));
}
