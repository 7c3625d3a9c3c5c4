/** The history of some keys in a database, and in the archive that follows a backup. */
import type { BoltFile } from "../../adapters/etcd/database/bolt-file.ts";
import { viewOf } from "../../adapters/etcd/database/byte-view.ts";
import { nameOf } from "../../adapters/etcd/database/key-index.ts";
import { leasesIn } from "../../adapters/etcd/database/leases.ts";
import { storeState } from "../../adapters/etcd/database/mvcc.ts";
import { scanChanges } from "../../adapters/etcd/database/scan-changes.ts";
import { Event_EventType, type KeyValue } from "../../adapters/etcd/proto/kv.ts";
import type { Chain } from "../archive/chain.ts";
import { contentsIn } from "../archive/contents.ts";
import { stopIfAborted } from "../backup/failure.ts";
import type { Store } from "../backup/store.ts";
import { stateAfter, type Change, type HistorySource, type KeyHistory, type Step, type Subject } from "./history.ts";
import type { ValueBudget } from "./value-budget.ts";

export interface HistoryReading {
  readonly subject: Subject;
  readonly budget: ValueBudget;
  readonly signal?: AbortSignal | undefined;
}

/** Collects changes in their order. All up to the first revision become one step. */
class Steps {
  readonly #ended: Step[] = [];
  readonly #source: HistorySource;
  readonly #first: bigint;
  readonly #reading: HistoryReading;
  /** Of the newest step. */
  #position: bigint;
  #changes = new Map<string, Change>();

  constructor(source: HistorySource, first: bigint, reading: HistoryReading) {
    this.#source = source;
    this.#first = first;
    this.#reading = reading;
    this.#position = first;
  }

  add(revision: bigint, kv: KeyValue, isDeleted: boolean): void {
    const key = nameOf(kv.key);
    // A restore with a revision bump leaves a change without a key.
    if (key === "" || !this.#reading.subject.has(key)) return;
    if (revision > this.#position) {
      this.#ended.push(this.#newest());
      this.#position = revision;
      this.#changes = new Map();
    }
    if (!isDeleted) this.#changes.set(key, { key, value: { kv: this.#reading.budget.keep(kv), source: this.#source } });
    else if (this.#position === this.#first) this.#changes.delete(key);
    else this.#changes.set(key, { key, value: undefined });
  }

  all(): Step[] {
    return [...this.#ended, this.#newest()];
  }

  #newest(): Step {
    return { position: this.#position, changes: [...this.#changes.values()], isStart: this.#position === this.#first };
  }
}

/** @throws DamagedDatabase; QuorateError E_HISTORY_SIZE */
export function databaseHistory(file: BoltFile, source: HistorySource, reading: HistoryReading): KeyHistory {
  const { compactRevision, revision: last, consistentIndex: index } = storeState(file);
  const first = compactRevision > 1n ? compactRevision : 1n;
  const steps = new Steps(source, first, reading);
  const prefix = viewOf(Buffer.from(reading.subject.prefix, "latin1"));
  scanChanges(file, (change) => {
    if (change.hasPrefix(prefix)) steps.add(change.revision, change.keyValue(), change.deleted);
  });
  return { source, unit: "revision", first, last, steps: steps.all(), leases: leasesIn(file), index };
}

/** @param backup the history in the chain's backup @throws like `contentsIn`; QuorateError E_HISTORY_SIZE */
export async function archiveHistory(
  store: Store,
  chain: Chain,
  backup: KeyHistory,
  reading: HistoryReading,
): Promise<KeyHistory> {
  const source: HistorySource = { kind: "archive", name: "the archive" };
  const first = backup.last;
  const steps = new Steps(source, first, reading);
  const leases = new Map<bigint, bigint>();
  let last = first;
  for await (const content of contentsIn(store, chain, { first: first + 1n, last: chain.end })) {
    stopIfAborted(reading.signal);
    for (const [id, ttl] of content.leases) leases.set(id, ttl);
    for (const { revision, events } of content.transactions) {
      if (revision <= last) continue;
      last = revision;
      for (const { type, kv } of events) if (kv !== undefined) steps.add(revision, kv, type === Event_EventType.DELETE);
    }
  }
  const changes = Array.from(stateAfter(backup.steps), ([key, value]) => ({ key, value }));
  const start: Step = { position: first, changes, isStart: true };
  return { source, unit: "revision", first, last, steps: [start, ...steps.all().slice(1)], leases };
}
