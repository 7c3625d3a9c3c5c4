import { expect, test } from "vitest";
import { KeyValue } from "../../src/adapters/etcd/proto/kv.ts";
import { lostChanges } from "../../src/data/salvage/lost-changes.ts";
import type { Doubt, KeyHistory } from "../../src/data/undo/history.ts";

type Write = readonly [position: number, key: string, value?: string, doubt?: Doubt];

const source = { kind: "wal", name: "" } as const;

function history(...writes: readonly Write[]): KeyHistory {
  const steps = writes.map(([at, key, text, doubt]) => {
    const kv = KeyValue.create({ value: Buffer.from(text ?? ""), modRevision: BigInt(at) });
    return { position: BigInt(at), changes: [{ key, value: text === undefined ? undefined : { kv, source, doubt } }] };
  });
  return { source, unit: "entry", first: 1n, last: 99n, steps, leases: new Map() };
}

/** The revisions 11 to 19 are lost. */
const stored = history([5, "old", "1"], [9, "before", "1"], [10, "edge", "1"], [20, "next", "1"], [21, "after", "1"]);

function lostAmong(...writes: readonly Write[]) {
  const wal = history([109, "before", "1"], [121, "after", "1"], ...writes);
  const lost = lostChanges(stored, wal, [{ after: 10n, before: 20n }]);
  return lost.map(({ key, kv, isUnconfirmed }) => [key, kv && Buffer.from(kv.value).toString(), isUnconfirmed]);
}

test("a new key, a new value and a deletion come from the WAL", () => {
  expect(lostAmong([112, "new", "2"], [113, "old", "2"], [114, "edge"])).toEqual([
    ["new", "2", false],
    ["old", "2", false],
    ["edge", undefined, false],
  ]);
});

test("a write that etcd may have refused counts only where the gap is, and is named", () => {
  expect(lostAmong([112, "old", "2", "unconfirmed"])).toEqual([["old", "2", true]]);
  expect(lostAmong([130, "old", "2", "unconfirmed"])).toEqual([]);
});

test("a change that the database has from after the gap stays", () => {
  expect(lostAmong([112, "next", "2"])).toEqual([]);
});
