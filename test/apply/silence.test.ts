import { afterEach, beforeEach, expect, it, vi } from "vitest";
import type { EventBody } from "../../src/engine/apply/events.ts";
import { holdsUp } from "../../src/engine/apply/explain-failure.ts";
import { Silence } from "../../src/engine/apply/silence.ts";
import type { Step } from "../../src/engine/steps/kinds.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

async function saidDuring(kind: Step["kind"], work: (silence: Silence) => Promise<unknown>): Promise<string[]> {
  const said: string[] = [];
  const emit = (event: EventBody): void => void (event.type === "waiting" && said.push(event.message));
  const silence = new Silence({ emit, findCause: async () => "b refuses a" });
  await silence.during({ title: "the stage", steps: [{ kind } as Step] }, () => work(silence));
  await vi.advanceTimersByTimeAsync(60_000);
  return said;
}

it("names the open steps within every ten seconds, or else the stage, and nothing afterwards", async () => {
  const said = await saidDuring("send-data", async (silence) => {
    await vi.advanceTimersByTimeAsync(10_000);
    for (const member of ["a", "b"]) silence.hear({ type: "step-started", step: member, member, title: "copy" });
    await vi.advanceTimersByTimeAsync(10_000);
    silence.hear({ type: "step-done", step: "a", member: "a", milliseconds: 1, already: false });
    await vi.advanceTimersByTimeAsync(10_000);
  });
  expect(said).toEqual(["still waiting: the stage", "still waiting for a, b: copy", "still waiting for b: copy"]);
});

it("names a cause once while members start", async () => {
  const said = await saidDuring("start-member", () => vi.advanceTimersByTimeAsync(20_000));
  expect(said).toEqual(["still waiting: the stage", "b refuses a", "still waiting: the stage"]);
});

it.each([
  ["process-failed", ["a"], true],
  ["certificate-refused", ["b"], true],
  ["not-running", ["b"], false],
  ["unfinished-recovery", ["a", "b"], false],
  ["learner-not-promoted", ["a"], false],
])("while the run waits for a, %s of %j is named: %s", (id, members, isNamed) => {
  expect(holdsUp({ id, members }, ["a"])).toBe(isNamed);
});
