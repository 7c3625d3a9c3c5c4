import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { drawnCase } from "./generate.ts";
import { optionsOf } from "./options.ts";
import { summaryLines, type Result } from "./results.ts";

const directory = mkdtempSync(join(tmpdir(), "quorate-results-"));
afterAll(() => rmSync(directory, { recursive: true }));

const resultOf = (seed: number, outcome: Result["outcome"]): Result => ({
  case: drawnCase(seed),
  outcome,
  acts: [],
  seconds: 1,
  directory,
});

const results = [resultOf(1, "failed"), resultOf(2, "failed"), resultOf(3, "healed"), resultOf(1, "passed")];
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
])("after a run, %s runs %j", (args, ids) => {
  expect(optionsOf([...args.split(" "), "--results", path]).due.map(({ id }) => id)).toEqual(ids);
});

test("a case that passes when it is repeated has not passed at the first attempt", () => {
  expect(summaryLines(results).slice(-5, -2)).toEqual([
    "cases: 3; repaired: 1; healed by themselves: 1",
    "stopped by a script, as foreseen: 0; failed: 1; errors of the generator: 0",
    "passed at the first attempt: 1 of 3",
  ]);
});

test.each([
  ["--cases none", "--cases needs a whole number"],
  ["--place cloud", "--place takes one of"],
  ["--release 0000", "--release takes one of"],
])("%s is refused", (args, message) => {
  expect(() => optionsOf(args.split(" "))).toThrow(message);
});
