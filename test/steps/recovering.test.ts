/**
 * What the steps of a recovery send, and what their checks refuse.
 * @module-tag mocks
 * @module-tag slow
 */
import { afterEach, expect, it, vi } from "vitest";
import { memberNamed } from "../../src/cluster-file/spec.ts";
import { QuorateError } from "../../src/base/errors/errors.ts";
import * as hostLog from "../../src/engine/recovery/host-log.ts";
import { effectOf } from "../../src/engine/steps/kinds.ts";
import type { NoteRecovery } from "../../src/engine/steps/note-recovery.ts";
import { otherwise } from "../plan/world-of.ts";
import { stepOf } from "../properties/arbitrary/step.ts";
import { read, three } from "../recovery/sample-log.ts";
import { refused, spec } from "../support/recording-world.ts";
import { performed } from "./performed.ts";
import { copyData, type CopyData } from "../../src/engine/steps/copy-data.ts";
import { FakeWorld } from "../fake/fake-world.ts";

afterEach(() => vi.restoreAllMocks());

const b = memberNamed(spec, "b");

it.each([
  ["is as surveyed", three(), "2/3", true],
  ["has the torn end that was surveyed", three().subarray(0, -50), "2/2", true],
  ["has grown", three(), "2/2", false],
])("the exchange of the survivor's data, when its log %s", async (_, segment, last, isExchanged) => {
  vi.spyOn(hostLog, "logEndOn").mockResolvedValue(await read([segment]));
  const page = await performed(["", "remove-others", {}, { last }]);
  expect([/recordFormed.*exchange-data/s.test(page), page.includes("E_CHANGED")]).toEqual([isExchanged, !isExchanged]);
});

it("new data that etcd does not serve is removed, and never marked as ready", async () => {
  const failure = new QuorateError("E_SCRATCH_ETCD", "panic: page 7");
  const page = await performed(["", "copy-data", { "salvaged.tryOut": failure }]);
  expect(page).toMatch(/act remove .*aside-staged \(2 times\)/);
  expect(page).toContain("E_SCRATCH_ETCD: panic: page 7");
  expect(page).not.toContain("put-file");
});

it.each<[string, object, string | undefined]>([
  ["has the surveyed data", {}, undefined],
  ["has later revisions", { revision: 9n }, undefined],
  ["has compacted further", { hash: 2, compactRevision: 3n }, undefined],
  ["is compacted up to the surveyed revision", { hash: 2, compactRevision: 7n, surveyed: "1/7" }, undefined],
  ["is not alone", { ids: ["b", "c"] }, "b, c"],
  ["has an earlier revision", { revision: 6n }, "revision 6"],
  ["has other data", { hash: 2 }, "2/0"],
])("the check of a survivor that %s", async (_, change, found) => {
  const now = { ids: ["b"], revision: 7n, hash: 1, compactRevision: 0n, surveyed: "1/0", ...change };
  const memberList = (_url: string, _deadline: number, linearizable: boolean) => ({
    members: linearizable ? now.ids.map((id) => ({ id })) : [],
  });
  const answers = { "member.memberList": memberList, "member.status": now, "member.hashKv": now };
  const page = await performed(["", "check-survivor", answers, { hash: now.surveyed }]);
  expect(page).not.toContain("Error");
  expect(/E_RECOVERY_CHECK.*\((.*)\)/.exec(page)?.[1]).toBe(found);
});

it("the comparison ends at once with equal or different hashes, and waits a while for a missing one", async () => {
  const same = { hash: 1, compactRevision: 0n };
  const compared = (ofB: object): Promise<string> => {
    const hashKv = (url: string) => (url === b.client.url ? ofB : same);
    return performed(["", "compare-data", { "member.status": { revision: 7n }, "member.hashKv": hashKv }]);
  };
  expect(await compared(same)).not.toMatch(/E_|waits/);
  expect(await compared({ ...same, hash: 2 })).toMatch(/hashKv 7\n {2}E_RECOVERY_CHECK.*\(a: 1\nb: 2/);
  expect(await compared(refused())).toMatch(/waits \(10 times\)\n {2}E_RECOVERY_CHECK.*\nb: etcdserver: no/);
});

it.each([
  [7n, 700, false],
  [708n, 0, true],
])("the bump from revision %s to 707 needs %i writes, and compacts once", async (revision, writes, isCompacted) => {
  const kv = { put: vi.fn<() => void>(), deleteRange: vi.fn<() => void>() };
  const answers = { "member.keys": { kv }, "member.status": { revision }, "member.isCompacted": isCompacted };
  const page = await performed(["", "bump-revision", answers, { to: "707" }]);
  expect([kv.put.mock.calls.length, kv.deleteRange.mock.calls.length]).toEqual([writes, 1]);
  expect(page.includes("compact 707")).toBe(!isCompacted);
});

it("the survivor's note is added to the operator's records", async () => {
  const answers = { "ledger.formed": { at: "earlier" } };
  expect(await performed(["", "note-recovery", answers])).toContain("recordFormed earlier");
  expect(await performed(["", "note-recovery", answers, { member: "a" }])).not.toContain("recordFormed");
});

it("a note does not take back a later phase", () => {
  const note = stepOf("note-recovery", spec, b) as NoteRecovery;
  const { facts } = otherwise({ facts: { recovery: { ...note.record, phase: "checked" } } });
  expect(effectOf(note, facts).recovery?.phase).toBe("checked");
});

it("new data whose work copy has ended with its connection is made again on this machine", async () => {
  const step = stepOf("copy-data", spec, b) as CopyData;
  const session = new FakeWorld(spec).session();
  const made = new QuorateError("E_SNAPSHOT", "it is made again");
  const newData = {
    files: { [step.member]: [] },
    workCopy: { directory: "/var/lib/etcd.aside-copy-1a2b3c-77", length: 1 << 30 },
    tryOut: async () => undefined,
    remove: async () => undefined,
  };
  const world = { ...session, salvage: () => Promise.reject(made) };
  const nothing = () => undefined;
  const context = { spec, world, newData, hostOf: nothing, urlOf: () => "", progress: nothing, warn: nothing };
  await expect(copyData.run(step, context, undefined)).rejects.toBe(made);
});
