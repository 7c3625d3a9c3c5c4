import { createHash } from "node:crypto";
import { expect, test } from "vitest";
import { hasUsers, placeOf, victimsOf } from "./case.ts";
import {
  caseNamed,
  drawnCase,
  firstSeedWithUsers,
  matrix,
  matrixTraits,
  pairsOf,
  plainTraits,
  withTraits,
} from "./generate.ts";

const cells = matrix();
const plain = { id: "plain", ...plainTraits };
const seeds = (from: number, count: number): number[] => Array.from({ length: count }, (_, index) => from + index);

test("the matrix has every bootstrap, victims and fault, except that all hosts are gone", () => {
  const combinations = new Set(cells.map(({ bootstrap, victims, fault }) => `${bootstrap}-${victims}-${fault}`));
  expect(combinations.size).toBe(5 * 4 * 5 - 5);
  expect(cells.map(({ id }) => id)).toEqual([...combinations]);
});

test("the matrix has every pair of values that a thousand drawn cases on units have", () => {
  const covered = new Set(cells.flatMap(pairsOf));
  const drawn = new Set(seeds(1, 1000).flatMap((seed) => pairsOf(drawnCase(seed, "units"))));
  expect([...drawn].filter((pair) => !covered.has(pair))).toEqual([]);
});

test("the IDs of the matrix keep their cases", () => {
  const values = cells.map((one) => matrixTraits.map((name) => one[name])).join("\n");
  expect(createHash("sha256").update(values).digest("hex").slice(0, 12)).toMatchInlineSnapshot(`"de246e42255d"`);
});

test.each([1, 102])("forty seeds from %i on have ten cases in pods", (from) => {
  expect(seeds(from, 40).filter((seed) => placeOf(drawnCase(seed)) === "pods")).toHaveLength(10);
});

test("the ID of a drawn case repeats it", () => {
  const drawn = [drawnCase(7), drawnCase(7, "pods")];
  expect(drawn.map(({ id }) => caseNamed(id))).toEqual(drawn);
});

test("a quirk is drawn for about half of the cases", () => {
  const plainOnes = seeds(1, 200).filter((seed) => drawnCase(seed).quirk === "none");
  expect(Math.abs(plainOnes.length - 100)).toBeLessThan(20);
});

test("most of the cases that are drawn by default have authentication, in both ways", () => {
  const drawn = seeds(firstSeedWithUsers, 200).map((seed) => drawnCase(seed));
  expect(drawn.filter(hasUsers).length).toBeGreaterThan(120);
  expect(drawn.filter(({ users }) => users === "certificates").length).toBeGreaterThan(40);
});

test("a majority of five is three members", () => {
  const one = withTraits(plain, "members=5,victims=majority,majorityFrom=last");
  expect(victimsOf(one)).toEqual(["etcd-2", "etcd-3", "etcd-4"]);
});

test.each([
  ["fault=gone,victims=all", "is impossible: no host is left"],
  ["members=4", "members takes one of"],
  ["colour=red", '"colour" is none of the traits'],
])("the traits %s are refused", (assignments, message) => {
  expect(() => withTraits(plain, assignments)).toThrow(message);
});
