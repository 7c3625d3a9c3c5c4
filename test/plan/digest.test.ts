import { expect, it } from "vitest";
import { digestOf } from "../../src/engine/plan/digest.ts";
import type { Plan } from "../../src/engine/plan/plan.ts";

const digestWith = (title: string): string => digestOf({ stages: [{ title, steps: [] }] } as unknown as Plan);

it("plans have the same digest when they differ only in the time in a folder's name", () => {
  const first = digestWith("/a.aside-2029-12-31T23-59-59-999Z");
  expect(digestWith("/a.aside-2030-01-01T00-00-00-000Z")).toBe(first);
  expect(digestWith("/b.aside-2029-12-31T23-59-59-999Z")).not.toBe(first);
});
