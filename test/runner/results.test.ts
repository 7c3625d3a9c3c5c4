/** The summary of .ci/run must count every problem as a failure. */
import { expect, test } from "vitest";
import type { Line } from "./report.ts";
import { countFile, failuresOfJob, type Exit } from "./results.ts";
import { linesOf } from "./summary.ts";

const file = "test/a.e2e.test.ts";
const passes = { kind: "test", file, test: "a > works", state: "passed", why: "" } as const;
const ended = { kind: "file ended", file, seconds: 1 } as const;
const run = { kind: "run ended" } as const;
const all = [passes, ended, run];

const failuresOf = (lines: readonly Line[], exit: Exit) => [
  ...failuresOfJob("job", lines, exit),
  ...countFile(file, lines).failures,
];

test("reports no failure when all tests passed and vitest succeeded", () => {
  expect([countFile(file, all).passed, failuresOf(all, "ok")]).toEqual([1, []]);
});

const outside = { kind: "test", file: "", test: "(outside of any test)", state: "failed", why: "no" } as const;
const stalled = "job was killed, because no test ended for a long time";

test.each<[string, Line[], Exit, string[]]>([
  ["a test that failed", [{ ...passes, state: "failed", why: "no" }, ...all], "failed", [`${file} > a > works: no`]],
  ["a test that did not run", [{ ...passes, state: "skipped" }, ...all], "ok", [`${file} > a > works did not run`]],
  ["an error outside of any test", [outside, ...all], "failed", ["job > (outside of any test): no"]],
  ["a job that was killed midway", [], "stalled", [stalled, `${file} did not complete`]],
  ["a job that was killed after its tests had passed", all, "stalled", [stalled]],
  ["a vitest that ended before its run", [passes, ended], "failed", ["job: vitest did not complete"]],
  ["a vitest that failed without an error", all, "failed", ["job: vitest failed without an error message"]],
  ["a file without tests", [ended, run], "ok", [`${file} has no test`]],
  ["a file that vitest did not take", [run], "ok", [`${file} did not complete`]],
  ["a vitest that did not start", [], "failed", ["job: vitest did not complete", `${file} did not complete`]],
])("reports %s as a failure", (_what, lines, exit, failures) => {
  expect(failuresOf(lines, exit)).toEqual(failures);
});

test("a file that cannot run is a failure, except in a lab with --allow-no-lab", () => {
  const lacks = new Map([
    ["a.lab", { need: "lab", why: "the lab needs root" }],
    ["b.e2e", { need: "program jq", why: "it needs jq" }],
  ]);
  expect(linesOf({ passed: 7, failures: [], lacks, left: [] }, { allowNoLab: true })).toEqual([
    "files that did not run: 1; the lab needs root",
    "FAILED b.e2e did not run: it needs jq",
    "7 passed, 1 failed",
  ]);
});

test("without that flag, a lab that cannot run is a failure", () => {
  const lacks = new Map([["a.lab", { need: "lab", why: "the lab needs root" }]]);
  expect(linesOf({ passed: 7, failures: [], lacks, left: [] }, { allowNoLab: false }).slice(1)).toEqual([
    "FAILED a.lab did not run: the lab needs root",
    "--allow-no-lab accepts a run without the lab",
    "7 passed, 1 failed",
  ]);
});
