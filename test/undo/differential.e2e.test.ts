/**
 * The replay of a WAL is a model of etcd, and this test compares it with etcd. A watch records the truth.
 * QUORATE_UNDO_SEEDS chooses the workloads, such as `1-200`.
 */
import { afterAll, expect, it, onTestFinished } from "vitest";
import { messageOf } from "../../src/adapters/etcd/wal/fields.ts";
import type { LogEntry } from "../../src/adapters/etcd/wal/raft-log.ts";
import { FolderFiles } from "../../src/data/salvage/folder-files.ts";
import { candidatesIn, type Candidate } from "../../src/data/undo/candidates.ts";
import { snapshotHistory, withSavedHistory } from "../../src/data/undo/snapshot-history.ts";
import { ValueBudget } from "../../src/data/undo/value-budget.ts";
import { walHistory } from "../../src/data/undo/wal-history.ts";
import { minorVersions } from "../support/etcd-binaries.ts";
import { seed as firstSeed } from "../support/matrix.ts";
import { realEtcd } from "../support/real-etcd.ts";
import { everyKey } from "./histories.ts";
import { textOf } from "./workload/clients.ts";
import { runWorkload, type Workload } from "./workload/run-workload.ts";

const [from = 1, to = from] = (process.env["QUORATE_UNDO_SEEDS"] ?? `${firstSeed}-${firstSeed + 7}`)
  .split("-")
  .map(Number);
const cases = Array.from({ length: to - from + 1 }, (_, at) => ({
  seed: from + at,
  version: minorVersions[(from + at) % minorVersions.length]!,
}));

/** These numbers count the keys that the undo of each workload's last deletion writes. */
const tallies: Record<string, { keys: number; marked: number; markedAndWrong: number }> = {};

/** @param first the entry with which the WAL begins */
function faultsOf(candidates: readonly Candidate[], { clients }: Workload, first: bigint): string[] {
  const deleted = new Set(clients.deleted.map(({ key, value }) => `${key} ${value}`));
  return candidates.flatMap(({ deletion, values }) =>
    [...values].flatMap(([key, { kv, doubt }]) => {
      const value = textOf(kv.value);
      const where = `${key} ${value} in ${deletion.id}`;
      if (doubt === undefined && !deleted.has(`${key} ${value}`)) return [`wrong without a mark: ${where}`];
      if (doubt === "old" && !clients.stored.has(value)) return [`never stored, but only marked as old: ${where}`];
      return (clients.refused.get(value) ?? 0n) >= first ? [`refused, but written: ${where}`] : [];
    }),
  );
}

/** @param wal the bytes of the entries that were read */
function faultsOfLast(last: Candidate, { clients, deletion }: Workload, wal: Buffer, kind: string): string[] {
  const gone = clients.deleted.filter(({ revision }) => revision === deletion);
  const truth = new Map(gone.map(({ key, value }) => [key, value]));
  const faults: string[] = [];
  for (const [key, { kv, doubt }] of last.values) {
    const isWrong = textOf(kv.value) !== truth.get(key);
    if (isWrong && doubt === undefined) faults.push(`wrong without a mark: ${key} ${textOf(kv.value)} at the end`);
    const tally = (tallies[`${kind}, /${key.split("/")[1]}/`] ??= { keys: 0, marked: 0, markedAndWrong: 0 });
    tally.keys += 1;
    tally.marked += Number(doubt !== undefined);
    tally.markedAndWrong += Number(doubt !== undefined && isWrong);
  }
  for (const [key, value] of truth) {
    const offered = [last.values.get(key), ...(last.possible.get(key) ?? [])].map((one) => textOf(one?.kv.value));
    const isLogged = wal.includes(Buffer.from(messageOf(Buffer.from(key), Buffer.from(value))));
    // The replay follows a limited number of states of a key.
    const isCrowded = offered.length > 12;
    if (isLogged && !isCrowded && !offered.includes(value)) faults.push(`neither written nor saved: ${key} ${value}`);
  }
  return faults;
}

it.each(cases)("marks every wrong value, and writes no refused one: seed $seed on $version", async (given) => {
  const etcd = await realEtcd({ version: given.version, tls: false, start: false });
  onTestFinished(() => etcd.remove());
  const workload = await runWorkload(etcd, given.seed);
  const reading = { subject: everyKey, budget: new ValueBudget() };
  const saved = await withSavedHistory(workload.snapshot, (database) =>
    snapshotHistory(database, { kind: "history", name: "history" }, reading),
  );
  const entries: LogEntry[] = [];
  const files = await FolderFiles.at(etcd.members[0]!.dataDir);
  const log = await files.readLog(0n, (entry) => entries.push({ ...entry, data: Uint8Array.from(entry.data) }));
  const faults: string[] = [];
  for (const lost of [0, 0.15, 0.3, 0.45, 0.6, 0.75]) {
    const kept = entries.slice(Math.floor(lost * entries.length));
    const first = kept[0]!.index;
    const { history } = await walHistory(
      async (onEntry) => {
        for (const entry of kept) onEntry(entry);
        return log;
      },
      {
        ...reading,
        source: { kind: "wal", name: "wal" },
        live: saved.history,
        term: saved.state.term,
        restrictions: saved.restrictions,
      },
    );
    const candidates = candidatesIn([saved.history, history!]);
    const kind = lost > 0 ? "beginning gone" : workload.isRestored ? "restored" : "whole";
    const wal = Buffer.concat(kept.map(({ data }) => data));
    const own = [...faultsOf(candidates, workload, first), ...faultsOfLast(candidates[0]!, workload, wal, kind)];
    faults.push(...own.map((fault) => `${fault}, from entry ${first}`));
  }
  expect(faults).toEqual([]);
});

it("leaves most keys without a mark", () => {
  const sum = (field: "keys" | "marked"): number => Object.values(tallies).reduce((all, one) => all + one[field], 0);
  expect(sum("marked")).toBeLessThan(sum("keys") / 3);
});

afterAll(() => void process.stdout.write(`${JSON.stringify(tallies, undefined, 2)}\n`));
