/** A member that has waited for Raft during an outage, and whose metrics cannot be read after the repair. */
import { expect, test } from "vitest";
import type { ClusterEvidence } from "../../src/engine/diagnosis/evidence/cluster-evidence.ts";
import { waitsOf } from "../../src/engine/diagnosis/judges/slow/waits.ts";

const at = Date.parse("2026-03-01T12:00:00Z");

/** @param run the start of the process that has logged the waits; it was started twice */
function evidenceWith(run: number): ClusterEvidence {
  const waits = { count: 24, seconds: 20, first: at - 90_000, last: at - 30_000, longestMs: 5000 };
  const events = [{ kind: "raft-wait", ...waits, run, fields: {}, text: "trace" }];
  const log = { isLive: true, lacksZone: false, lines: 300, skipped: 0, starts: 2, to: at, events, tail: [] };
  const status = { isLearner: false, raftTerm: 2, raftIndex: 9, revision: 10, databaseBytes: 20_480 };
  const api = { state: "serving" as const, url: "http://127.0.0.1:2379", ...status };
  return { at, access: { kind: "connection", flags: "" }, sources: [], members: [{ name: "a", api, log }] };
}

test("the waits of its earlier process are past", () => {
  expect(waitsOf(evidenceWith(1))?.isPast).toBe(true);
});

test("the same waits of its present process are not", () => {
  expect(waitsOf(evidenceWith(2))?.isPast).toBe(false);
});
