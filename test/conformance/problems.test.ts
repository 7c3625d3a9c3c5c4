/** Deviations that are reported in addition to a plan's problems: for an empty plan, and at the end of a run. */
import { expect, it } from "vitest";
import { problemLines } from "../../src/render/error-text.ts";
import { plain } from "../../src/render/style.ts";
import { deviates, transient } from "../../src/engine/conformance/deviation.ts";
import { problemsLeft, problemsOf } from "../../src/engine/conformance/problems.ts";
import type { Problem } from "../../src/engine/plan/plan.ts";

const reported = (member: string | undefined, severity: Problem["severity"] = "degraded"): Problem => ({
  ...{ code: "E_CA_WAITS", member, message: "", severity },
});
const trusts = deviates("a", "trust in the wanted CA alone", "trust in others too");
const silent = transient(deviates("c", "to serve clients", "no answer"));
const alarm = deviates(undefined, "no alarm", "the alarm CORRUPT");

it.each([
  ["no problem", [], [trusts, silent, alarm]],
  ["a problem of all members", [reported(undefined)], [reported(undefined), silent, alarm]],
  ["a problem of one member", [reported("c")], [trusts, silent, alarm]],
  ["a warning", [reported(undefined, "warn")], [trusts, silent, alarm]],
])("problemsLeft returns the other deviations after a plan with %s", (_, before, expected) => {
  const found = problemsLeft([trusts, silent, alarm], before).map((problem) => problem.found);
  expect(found).toEqual(expected.map((one) => one.found));
});

it.each([
  ["no problem", [], [trusts, silent, alarm]],
  ["a problem of all members", [reported(undefined)], [silent, alarm]],
  ["a problem of one member", [reported("c")], [trusts, alarm]],
  ["both problems", [reported(undefined), reported("c")], [alarm]],
  ["a warning", [reported(undefined, "warn"), reported("c", "warn")], [trusts, silent, alarm]],
])("problemsOf returns the other deviations for an empty plan with %s", (_, planned, expected) => {
  const found = problemsOf([trusts, silent, alarm], planned).map((problem) => problem.found);
  expect(found).toEqual(expected.map((one) => one.found));
});

it("advises a command for a deviation that has no host", () => {
  const lines = problemsOf([alarm], []).flatMap((problem) => problemLines(problem, { style: plain, width: 200 }));
  expect(lines.at(-1)).toContain("look for the cause with `quorate doctor`");
});
