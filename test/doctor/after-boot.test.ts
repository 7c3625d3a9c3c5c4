/** A log that breaks off looks the same after a kill and after a loss of power. The time of the boot tells. */
import { expect, test } from "vitest";
import { diagnose } from "../../src/engine/diagnosis/diagnose.ts";
import { outOfMemory } from "../../src/engine/diagnosis/judges/ending/out-of-memory.ts";
import { healthy, logOf } from "./sample-evidence.ts";

test.each([
  ["between its two runs", 2_000, []],
  ["before both", 500, ["out-of-memory"]],
  ["at an unknown time", undefined, ["out-of-memory"]],
])("a member whose host has booted %s", (_, bootedAt, expected) => {
  const log = logOf({ kind: "ready", run: 1, last: 1_000 }, { kind: "start", run: 2, last: 3_000 });
  const host = { state: "reached", process: { state: "running" }, bootedAt } as const;
  const { past } = diagnose({ ...healthy, members: [{ name: "a", log, host }] }, [outOfMemory]);
  expect(past.map(({ id }) => id)).toEqual(expected);
});
