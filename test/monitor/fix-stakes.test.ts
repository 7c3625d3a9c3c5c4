import { expect, test } from "vitest";
import type { Continuation } from "../../src/engine/copies/continuation.ts";
import type { Diagnosis } from "../../src/engine/recovery/diagnosis.ts";
import { stakesOfRecovery } from "../../src/serve/monitor/runs/fix-stakes.ts";

const stakesOf = (diagnosis: Diagnosis) =>
  stakesOfRecovery({ diagnosis, survivors: [] }, { kind: "recover", mayLoseData: true }, {});

const lostQuorum = (loss: Partial<Continuation> = {}): Diagnosis => ({
  case: "quorum-lost",
  summary: "The quorum is lost.",
  members: ["a"],
  choice: {
    survivor: "a",
    why: "Only a has data",
    loss: { keep: 20n, revision: 9n, unapplied: 0n, dropped: [], ahead: [], unread: ["b"], ...loss },
    lastTerm: 2n,
    lastIndex: 20n,
    removes: [],
    source: {
      memberId: "1",
      database: "db",
      snapshot: undefined,
      replaysV2: false,
      mayLackV2: false,
      hasSoundLog: true,
    },
  },
});

test("the dialog for a lost quorum says which writes are given up", () => {
  const { report = [], loses } = stakesOf(lostQuorum({ ahead: [{ name: "c", entries: 10n, revision: 19n }] }));
  expect(report).toContain("  - Lost: later entries on c (10), which is at revision 19.");
  expect(loses).toBe("any writes after entry 20 of a");
});

test.each<Partial<Continuation>>([
  { keep: 10n },
  { unread: ["b", "c"] },
  { ahead: [{ name: "c", entries: 10n, revision: 19n }] },
  { named: 30n },
])("consent to a loss does not cover another one with the same steps: %o", (other) => {
  expect(stakesOf(lostQuorum()).extent).toEqual(stakesOf(lostQuorum()).extent);
  expect(stakesOf(lostQuorum(other)).extent).not.toEqual(stakesOf(lostQuorum()).extent);
});

test("an unfinished recovery loses nothing more", () => {
  expect(stakesOf({ case: "unfinished", summary: "It is unfinished.", members: ["a"] }).loses).toBeUndefined();
});
