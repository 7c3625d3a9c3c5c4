import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { openSession } from "../../src/cli/session.ts";
import { surveyView } from "../../src/cli/survey-view.ts";
import { inSurvey } from "../../src/jobs/run/job.ts";
import { sampleSpec } from "../fake/sample-spec.ts";
import { collect, fakeTerminal } from "./fake-terminal.ts";
import { screenOf } from "./screen.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const line = "Examining 10.64.3.7, 10.64.3.8, 10.64.3.9 …";

it.each([
  { interactive: true, takesMs: 0, during: [line], after: [] },
  { interactive: false, takesMs: 1_000, during: [], after: [] },
  { interactive: false, takesMs: 10_000, during: [line], after: [line] },
])("a survey that fails shows %j", async ({ interactive, takesMs, during, after }) => {
  const tty = collect();
  const terminal = { ...fakeTerminal({ interactive }).session.terminal, out: tty.stream, err: tty.stream, width: 80 };
  const shown = (): string[] => screenOf(tty.text()).filter((text) => text !== "");
  const work = inSurvey({ onEvent: surveyView(openSession(terminal, {})) }, sampleSpec(), async () => {
    await vi.advanceTimersByTimeAsync(takesMs);
    expect(shown()).toEqual(during);
    throw new Error("no answer");
  });
  await expect(work).rejects.toThrow("no answer");
  await vi.advanceTimersByTimeAsync(60_000);
  expect(shown()).toEqual(after);
});
