import { expect, test } from "vitest";
import type { Problem } from "../../src/engine/plan/plan.ts";
import { problemBlocks } from "../../src/render/error-text.ts";
import { plain } from "../../src/render/style.ts";

const hook = (member: string): Problem => ({
  code: "E_STOP_EFFECT",
  member,
  severity: "warn",
  message: `a stop of ${member} runs its hook`,
  next: "check the hook",
});

test("side effects with the same advice share one notice, and a refusal keeps its own", () => {
  const problems: Problem[] = [hook("a"), { ...hook("b"), severity: "refuse" }, hook("c")];
  const blocks = problemBlocks({ problems, version: "3.5.30" }, { style: plain, width: 100 });
  expect(blocks.map((lines) => lines.map((line) => line.replaceAll(/ +/g, " ")))).toEqual([
    ["note a stop of a runs its hook", " a stop of c runs its hook", " check the hook (E_STOP_EFFECT)"],
    [
      "✗ b stopping or starting the member has a side effect E_STOP_EFFECT",
      " saw a stop of b runs its hook",
      " next check the hook",
    ],
  ]);
});
