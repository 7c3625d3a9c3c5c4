import { expect, test } from "vitest";
import type { HazardContext } from "../../src/engine/plan/hazards.ts";
import { unknownVersionHazards } from "../../src/engine/plan/hazards/unknown-version.ts";
import type { Plan } from "../../src/engine/plan/plan.ts";

const problemsOf = (goal: string, version: string) =>
  unknownVersionHazards(
    { goal, request: { version } } as HazardContext,
    { stages: [{ title: "", steps: [] }] } as unknown as Plan,
  );

test.each(["restored", "recovered", "rebuilt"])("the goal %s names a minor version that is not known", (goal) => {
  expect(problemsOf(goal, "3.8.0")).toMatchObject([{ code: "E_VERSION_UNKNOWN", needsPerson: true }]);
  expect(problemsOf(goal, "4.0.1")).toHaveLength(1);
  expect(problemsOf(goal, "3.7.99")).toEqual([]);
});
