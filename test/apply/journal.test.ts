import { expect, it, vi } from "vitest";
import { Journal, parseJournal } from "../../src/engine/apply/journal.ts";
import type { RunEvent } from "../../src/engine/apply/events.ts";
import { FakeLedger } from "../fake/fake-ledger.ts";

const event = (stage: number): RunEvent => ({
  ...{ at: "2026-11-28T09:00:00.000Z", run: "r", type: "stage-done" },
  ...{ stage, quorum: "3 of 3 voters run" },
});
const stagesIn = async (ledger: FakeLedger): Promise<number[]> =>
  (await ledger.read("r"))
    .trim()
    .split("\n")
    .map((line) => (JSON.parse(line) as { stage: number }).stage);

it("reads events and skips damaged lines", () => {
  const text = `${JSON.stringify(event(1))}\nnull\n7\n"type"\n{"stage":2}\n\n${JSON.stringify(event(3))}\n{"type":"sta`;
  expect(parseJournal(text)).toEqual([event(1), event(3)]);
});

it("writes all lines in order, and combines lines that arrive during a write", async () => {
  const ledger = new FakeLedger();
  const append = vi.spyOn(ledger, "append");
  const journal = new Journal(ledger, "r", { owner: "root", group: "root" });
  for (let stage = 0; stage < 20; stage += 1) journal.record(event(stage));
  await journal.synced();
  journal.record(event(20));
  await journal.synced();
  expect(await stagesIn(ledger)).toEqual(Array.from({ length: 21 }, (_, stage) => stage));
  expect(append).toHaveBeenCalledTimes(2);
});

it("reports a full disk for each line", async () => {
  const ledger = new FakeLedger();
  ledger.fault = new Error("no space left on device");
  const journal = new Journal(ledger, "r", { owner: "root", group: "root" });
  journal.record(event(0));
  await expect(journal.synced()).rejects.toMatchObject({ code: "E_JOURNAL" });
  journal.record(event(1));
  await expect(journal.synced()).rejects.toMatchObject({ code: "E_JOURNAL" });
});
