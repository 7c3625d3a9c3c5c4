import { expect, it, onTestFinished, vi } from "vitest";
import type { RunEvent } from "../../src/engine/apply/events.ts";
import { IncidentLog } from "../../src/serve/monitor/heal/incident-log.ts";
import { runRow } from "../../src/serve/monitor/runs/run-view.ts";
import { incidentViews } from "../../src/serve/monitor/heal/incidents.ts";
import type { Watched } from "../../src/serve/monitor/watched.ts";

const trouble = { topic: "members", member: "a", text: "2 of 3 voters serve" } as const;
const signOf = (id: string) => ({ id, text: id });
const findingOf = (member: string, what: string, certainty = "certain") => ({
  ...{ id: what, what, certainty, members: [member], impact: "member", evidence: [], next: "" },
});

function newLog() {
  vi.useFakeTimers({ toFake: ["Date"], now: 0 });
  onTestFinished(() => void vi.useRealTimers());
  const examiner = { diagnosis: { findings: [] as object[] } };
  const log = new IncidentLog({ memory: {}, examiner, wake() {} } as unknown as Watched);
  function see(signs: readonly string[] | undefined, ...findings: object[]): void {
    examiner.diagnosis.findings = findings;
    log.follow(trouble, 0, false, signs?.map(signOf));
    vi.advanceTimersByTime(1_000);
  }
  return { log, see, view: () => incidentViews(log.all, [])[0] };
}

it("keeps each change for the worse once, and the surest cause of each member", () => {
  const { see, view } = newLog();
  const paused = findingOf("a", "a is paused");
  see(["a"], paused);
  see(["a", "b", "outage"], paused, findingOf("b", "b is down", "likely"), findingOf("c", "a guess", "possible"));
  see(["a"], paused);
  see(["a", "b", "outage"], findingOf("b", "b was killed"));
  expect(view()?.signs?.map(({ id, at }) => `${id} ${at}`)).toEqual(["a 0", "b 1000", "outage 1000"]);
  expect([view()?.cause?.what, view()?.otherCauses?.map(({ what }) => what)]).toEqual([
    "a is paused",
    ["b was killed"],
  ]);
});

it("takes nothing for a fault that it sees during a run", () => {
  const { see, view } = newLog();
  see(["a"]);
  see(undefined, findingOf("b", "b is stopped"));
  expect([view()?.signs?.length, view()?.otherCauses]).toEqual([1, []]);
});

it("keeps what a repair has given up once, and counts a run that ends degraded as done", () => {
  const { log, see, view } = newLog();
  see(["a"]);
  const row = { run: "r", at: Date.now(), command: "recover", operator: "me", steps: 1, loses: "later writes" };
  log.noteRun({ ...row, outcome: "running" });
  expect(view()?.losses).toBeUndefined();
  log.noteRun({ ...row, outcome: "degraded" });
  log.noteRun({ ...row, outcome: "degraded" });
  expect(view()?.losses).toEqual([{ run: "r", text: "later writes" }]);
  expect(view()?.entries.map(({ kind }) => kind)).toEqual(["noticed", "acting", "done"]);
});

it.each([
  ["before", ["1.1"], undefined],
  ["after", ["1.1", "2.1"], [{ run: "r", text: "later writes" }]],
])("has a loss only if the data was replaced: a repair fails %s that step", (_, done, losses) => {
  const { log, see, view } = newLog();
  see(["a"]);
  const stages = ["stop-member", "exchange-data", "start-member"].map((kind) => ({ steps: [{ kind, member: "a" }] }));
  const events = [
    { type: "run-started", command: "recover", operator: "me", machine: "m", plan: { stages }, loses: "later writes" },
    ...done.map((step) => ({ type: "step-done", step, member: "a" })),
    { type: "run-finished", outcome: "failed" },
  ].map((event) => ({ ...event, run: "r", at: new Date().toISOString() }));
  log.noteRun(runRow("r", events as RunEvent[], false));
  expect(view()?.entries.at(-1)?.kind).toBe("failed");
  expect(view()?.losses).toEqual(losses);
});
