/** How the evidence of a drill becomes its verdict. */
import { expect, it, vi } from "vitest";
import { drillsSummary } from "../../src/render/drill-text.ts";
import type { Workload } from "../../src/jobs/drill/clients/workload.ts";
import { endOfRun, underLoad, wasHeldUp } from "../../src/jobs/drill/under-load.ts";
import { reportOf, type DrillEvidence } from "../../src/jobs/drill/report.ts";
import type { FindingKind, Verdict } from "../../src/jobs/drill/verdict.ts";
import type { ErrorCode } from "../../src/base/errors/errors.ts";

const subject = { run: "1", cluster: "x", at: "", fault: "kill-leader", member: "a", version: "3.5.30" } as const;

function clients(...kinds: FindingKind[]): Verdict {
  const stall = (longest: number) => ({ longest, at: 0, writer: longest });
  const interval = (name: string, longest: number) => ({
    name,
    length: 1,
    writes: 9,
    failed: 0,
    stall: stall(longest),
  });
  return {
    ...{ outcome: "held", writes: 9, reads: 9, watchEvents: 9, keepAlives: 1, failed: 0, lost: 0, retried: 0 },
    findings: kinds.map((kind) => ({ kind, count: 1, examples: [] })),
    ...{ stall: stall(1), intervals: [interval("control", 99.6), interval("change", 1500)], comparison: undefined },
  };
}

const failedWith = (code: ErrorCode) => endOfRun({ failure: { code, message: code, next: "" }, deviations: [] });

const good: DrillEvidence = { clients: clients(), inflicted: true, troubles: [], doubts: [] };

it.each<[string, string, Partial<DrillEvidence>]>([
  ["held", "nothing was wrong", {}],
  ["violated", "a request failed", { clients: clients("failed-request") }],
  ["violated", "the member did not return", failedWith("E_MEMBER_FAILED")],
  ["inconclusive", "the connection to its host broke", failedWith("E_HOST_UNREACHABLE")],
  ["violated", "a write was lost, even without a fault", { clients: clients("lost-write"), inflicted: false }],
  ["inconclusive", "the fault was not observed", { inflicted: false }],
  ["inconclusive", "a request failed without a fault", { clients: clients("failed-request"), inflicted: false }],
  ["inconclusive", "a request failed while quorate was held up", { clients: clients("failed-request"), heldUp: true }],
  ["violated", "a write was lost while quorate was held up", { clients: clients("lost-write"), heldUp: true }],
  ["held", "quorate was held up, and no request failed", { heldUp: true }],
  ["inconclusive", "the clients did not start", { clients: undefined, inflicted: false, troubles: ["denied"] }],
  ["inconclusive", "there was little load", { clients: clients("little-load") }],
  ["inconclusive", "a member could not be observed", { doubts: ["b did not list its alarms"] }],
])("a drill is %s when %s", (verdict, _, evidence) => {
  const report = reportOf(subject, { ...good, ...evidence });
  expect([report.verdict, report.findings.length > 0]).toEqual([verdict, verdict !== "held"]);
});

it("quorate counts as held up when its delays take half of any ten seconds", () => {
  const delays = (everyMs: number) =>
    Array.from({ length: 30 }, (_, n) => ({ from: n * everyMs, to: n * everyMs + 600 }));
  expect([[], delays(1_000), delays(1_300), [{ from: 0, to: 60_000 }]].map(wasHeldUp)).toEqual([
    false,
    true,
    false,
    true,
  ]);
});

it("a report has the stalls with and without the fault", () => {
  expect(reportOf(subject, good)).toMatchObject({ longestStallMs: 1500, controlStallMs: 100 });
});

it("no fault is inflicted on a cluster that does not serve the clients", async () => {
  const [stages, finish] = [vi.fn<() => never>(), vi.fn<Workload["finish"]>()];
  const load = { acknowledged: 2, control: async () => undefined, finish } as unknown as Workload;
  const clock = { now: () => 0, elapsed: () => 0, sleep: async () => {} };
  const result = await underLoad({ start: async () => load, around: (_load, work) => work(), stages, clock });
  expect([result.failure?.code, stages.mock.calls.length, finish.mock.calls.length]).toEqual(["E_DRILL", 0, 1]);
});

it.each([
  [8, "kill-leader was violated; 8 drills passed."],
  [2, "kill-leader was violated; 2 drills passed; 6 not run."],
])("a series that stops after %i good drills counts those that are left", (length, summary) => {
  const passed = Array.from({ length }, () => reportOf(subject, good));
  const violated = reportOf(subject, { ...good, clients: clients("lost-write") });
  expect(drillsSummary([...passed, violated], [], false)).toBe(summary);
});
