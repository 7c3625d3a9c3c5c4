import { expect, test } from "vitest";
import { execute } from "../lab/execute.ts";

test("a command ends at its timeout although a process that it has started keeps its output open", async () => {
  const ended = await execute(["sh", "-c", "while echo; do sleep 0.1; done & wait"], { timeout: 500 });
  expect(ended.code).toBe(255);
});
