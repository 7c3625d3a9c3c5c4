/** Samples of a matrix cover every cell within a few commits, and are the same for the same seed. */
import { existsSync, readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { fileOf, groups } from "../support/long-files.js";
import { inTurn, leftOut, sampled, sampledPoints, sampleOffset } from "../support/sample.js";

const cells = ["a", "b", "c", "d", "e"];
/** Seeds that are numbers of commits. */
const seedsFrom = (first: number, count: number): string[] => Array.from({ length: count }, (_, n) => `${first + n}`);
const seeds = seedsFrom(670, 25);

describe("a sample", () => {
  it('contains all cells when the seed is "all"', () => {
    expect(sampled("name", cells, 2, "all")).toEqual(cells);
    expect(sampleOffset("name", 5, "all")).toBe(0);
  });

  it("contains the requested number of cells in order, and is the same for the same seed", () => {
    for (const seed of seeds) {
      const taken = sampled("name", cells, 2, seed);
      expect(taken).toHaveLength(2);
      expect(taken).toEqual(cells.filter((cell) => taken.includes(cell)));
      expect(sampled("name", cells, 2, seed)).toEqual(taken);
    }
    expect(sampled("name", cells, 9, "a hash")).toEqual(cells);
  });

  it("contains every cell once before it repeats one", () => {
    for (const size of [2, 3, 4, 5])
      for (const first of [0, 676]) {
        const taken = seedsFrom(first, size).flatMap((seed) => sampled("name", cells.slice(0, size), 1, seed));
        expect(taken.toSorted()).toEqual(cells.slice(0, size));
      }
    expect(new Set(seedsFrom(676, 3).flatMap((seed) => sampled("name", cells, 2, seed)))).toEqual(new Set(cells));
  });

  it("covers every pair of cells of two nested matrices", () => {
    const pairs = seedsFrom(676, 4 * 6).flatMap((seed) =>
      sampled("outer", cells.slice(0, 4), 1, seed).flatMap((cell) =>
        sampledPoints(`outer/${cell}`, 12, 2, seed).map((point) => `${cell}${point}`),
      ),
    );
    expect(new Set(pairs).size).toBe(4 * 12);
  });

  it("accepts any text as a seed", () => {
    const texts = Array.from({ length: 40 }, (_, index) => `hash ${index}`);
    expect(new Set(texts.flatMap((seed) => sampled("name", cells, 1, seed)))).toEqual(new Set(cells));
  });

  it("of points is evenly spread, and covers every point within a few commits", () => {
    expect(sampledPoints("name", 7, 3, "all")).toEqual([1, 2, 3, 4, 5, 6, 7]);
    const samples = seeds.map((seed) => sampledPoints("name", 7, 3, seed));
    expect(samples.every(({ length }) => length === 2 || length === 3)).toBe(true);
    expect(new Set(samples.flat())).toEqual(new Set([1, 2, 3, 4, 5, 6, 7]));
  });

  it("starts at different cells in different matrices", () => {
    const offsets = ["one", "two", "three", "four", "five", "six"].map((name) => sampleOffset(name, 5, "a hash"));
    expect(new Set(offsets).size).toBeGreaterThan(1);
  });
});

describe.each(["e2e", "lab", "layouts", "kubeadm"] as const)("the long files of %s", (tier) => {
  const files = groups[tier].flatMap((group) => group.map((name) => fileOf(tier, name)));

  it("exist, and are in exactly one group", () => {
    expect(files.filter((file) => !existsSync(file))).toEqual([]);
    expect(new Set(files).size).toBe(files.length);
  });

  it("all run without sampling, and otherwise one group per commit", () => {
    expect(leftOut(tier, "all")).toEqual([]);
    const taken = seedsFrom(676, groups[tier].length).flatMap((seed) =>
      files.filter((file) => !leftOut(tier, seed).includes(file)),
    );
    expect(taken.toSorted()).toEqual(files.toSorted());
  });

  it("cover each of their cells over several runs", () => {
    for (const name of groups[tier].flat()) {
      const runs = seedsFrom(676, groups[tier].length * (cells.length + 1)).filter(
        (seed) => !leftOut(tier, seed).includes(fileOf(tier, name)),
      );
      expect(new Set(runs.flatMap((seed) => sampled(name, cells, 1, seed))), name).toEqual(new Set(cells));
    }
  });

  it("give each of their tests a turn within twelve commits, from any commit on", () => {
    const tests = Array.from({ length: 13 }, (_, index) => index);
    for (const name of groups[tier].flat())
      for (const first of ["676", "683"]) {
        const runs = seedsFrom(Number(first), 12).filter((seed) => !leftOut(tier, seed).includes(fileOf(tier, name)));
        expect(new Set(runs.flatMap((seed) => inTurn(name, tests, seed))), name).toEqual(new Set(tests));
      }
  });

  it("use their own name for their matrices, as `sampled` requires", () => {
    for (const name of groups[tier].flat()) {
      const source = readFileSync(fileOf(tier, name), "utf8");
      for (const [, matrix] of source.matchAll(/\b(?:sampled|inTurn)(?:<\w+>)?\(\s*["`]([^"`]+)/g))
        expect(matrix).toBe(name);
    }
  });
});

it("every run has a restore and a recovery on each kind of supervisor", () => {
  const bySupervisor = ["cli/life.e2e", "lab/restore-and-recover.lab", "lab/kubeadm.lab"];
  const long: readonly string[] = Object.values(groups).flat(2);
  for (const name of bySupervisor) {
    expect(long).not.toContain(name.split(".")[0]);
    const source = readFileSync(`test/${name}.test.ts`, "utf8");
    for (const verb of ["restore", "recover"]) expect(source, name).toMatch(new RegExp(`test\\(\\s*"\`?${verb}\\b`));
  }
});
