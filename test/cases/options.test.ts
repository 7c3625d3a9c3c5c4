import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { drawnCase } from "../repairs/generate.ts";
import { everyKind } from "./every-kind.ts";
import type { Result } from "./kind.ts";
import { repairs } from "./kinds/repairs.ts";
import { optionsOf } from "./options.ts";
import { summaryLines } from "./results.ts";

const directory = mkdtempSync(join(tmpdir(), "quorate-results-"));
afterAll(() => rmSync(directory, { recursive: true }));

const resultOf = (seed: number, outcome: Result["outcome"], ...labels: string[]): Result => ({
  case: drawnCase(seed),
  outcome,
  labels,
  acts: [],
  seconds: 1,
  directory,
});

const results = [
  resultOf(1, "failed"),
  resultOf(2, "failed"),
  resultOf(3, "passed", "healed"),
  resultOf(1, "passed", "repaired"),
];
const path = join(directory, "results.jsonl");
writeFileSync(path, results.map((result) => `${JSON.stringify(result)}\n`).join(""));

test.each([
  ["--cases 2 --from 1", ["units-1", "docker-2"]],
  ["--cases 4 --from 1 --continue", ["pods-4"]],
  ["--failed", ["docker-2"]],
  ["--cases 4 --from 1 --continue --failed", ["docker-2", "pods-4"]],
  ["--continue --record", []],
  ["--cases 1 --from 1 --continue --release 5bd26f2a", ["units-1"]],
  ["--cases 2", ["pods-2000", "units-2001"]],
  ["--cases 1 --from 9 --place pods", ["pods-9"]],
  ["--only plain --traits fault=wal,members=5", ["plain+fault=wal+members=5"]],
])("after a run, %s runs %j", (args, ids) => {
  expect(optionsOf(repairs, [...args.split(" "), "--results", path]).due.map(({ id }) => id)).toEqual(ids);
});

test("a case that passes when it is repeated has not passed at the first attempt", () => {
  expect(summaryLines(results)).toEqual([
    `failed: ${directory}`,
    "cases: 3; passed: 2; failed: 1; skipped: 0; errors of the generator: 0",
    "passed at the first attempt: 1 of 3",
    "  healed: 1",
  ]);
});

test.each([
  ["repairs --cases none", "--cases needs a whole number"],
  ["repairs --place cloud", "--place takes one of"],
  ["repairs --release 0000", "--release takes one of"],
  ["rescue --release 3c503d95", "judges only the checkout"],
  ["mistakes --jobs 2", "one at a time"],
  ["doctor --cases 2", "has no seeds"],
  ["lives --matrix", "Unknown option"],
])("%s is refused", (line, message) => {
  const [name, ...args] = line.split(" ");
  const kind = everyKind.find((one) => one.name === name)!;
  expect(() => optionsOf(kind, args)).toThrow(message);
});

test.each(everyKind)("--only finds the cases of $name by the IDs that they have", (kind) => {
  const { cases } = optionsOf(kind, []);
  expect(cases.length).toBeGreaterThan(1);
  expect(optionsOf(kind, ["--only", cases.map(({ id }) => id).join()]).cases).toEqual(cases);
});
