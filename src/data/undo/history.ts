/** What one source knows about some keys over time. Keys are named with one character per byte. */
import type { KeyValue } from "../../adapters/etcd/keys/api.ts";
import type { KeyOrigin } from "../keys/key-set.ts";

export interface HistorySource {
  /** history: etcd's own, up to the last compaction. wal: a member's write-ahead log. */
  readonly kind: "history" | "archive" | "backup" | "wal";
  /** In words: "backup NAME". */
  readonly name: string;
}

/** old: the key may have been written again before it was deleted. unconfirmed: etcd may have refused the write. */
export type Doubt = "old" | "unconfirmed";

export interface Value {
  readonly kv: KeyValue;
  readonly source: HistorySource;
  readonly doubt?: Doubt | undefined;
  /** The key may have had one of these values instead. The likeliest comes first. */
  readonly others?: readonly Value[] | undefined;
  /** The key may instead have had a value that this source does not have. */
  readonly mayBeUnknown?: boolean | undefined;
  /** etcd has probably refused this value, so an undo saves it and does not write it. */
  readonly isUnlikely?: boolean | undefined;
}

export interface Change {
  readonly key: string;
  /** undefined for a deletion. */
  readonly value: Value | undefined;
  /** Of a deletion in a WAL: the revision of the value that its client meant to delete. */
  readonly replaces?: bigint | undefined;
  /** Of a deletion in a WAL: etcd may have refused it. */
  readonly isUnconfirmed?: boolean | undefined;
}

/** As in etcd's requests: `end` is not included, and "\0" means no end. */
export interface KeyRange {
  readonly start: string;
  readonly end: string;
}

/** The changes of one revision, or of one entry of a WAL. A key has at most one. */
export interface Step {
  readonly position: bigint;
  readonly changes: readonly Change[];
  /** A WAL's step may have deleted these keys with these values, which its likeliest changes do not show. */
  readonly perhapsDeleted?: ReadonlyMap<string, Value> | undefined;
  /** Deleted ranges, which may have had more keys than the source knows. */
  readonly ranges?: readonly KeyRange[] | undefined;
  /** The changes are the difference to this revision, and no source has those between. */
  readonly gapAfter?: bigint | undefined;
  /** A history begins here, so it is unknown how its keys came to be. */
  readonly isStart?: boolean | undefined;
}

export interface KeyHistory {
  readonly source: HistorySource;
  /** revision: the first step has all keys that existed then. entry: only keys that were written are known. */
  readonly unit: "revision" | "entry";
  readonly first: bigint;
  readonly last: bigint;
  readonly steps: readonly Step[];
  /** TTLs in seconds by lease ID. */
  readonly leases: ReadonlyMap<bigint, bigint>;
  /** A restore of one of its revisions names this snapshot file or backup. A WAL has none. */
  readonly origin?: KeyOrigin | undefined;
  /** Of a database: the last Raft entry that it has. */
  readonly index?: bigint | undefined;
}

/** The keys whose history is read. */
export interface Subject {
  /** All of them begin with this. */
  readonly prefix: string;
  has(key: string): boolean;
  /** Keys below this are written only by Kubernetes' API servers. */
  readonly kubernetesRoot: string;
}

export const isInRange = (key: string, { start, end }: KeyRange): boolean =>
  end === "" ? key === start : key >= start && (end === "\0" || key < end);

export const isSameValue = (one: Value | undefined, other: Value | undefined): boolean =>
  one !== undefined && other !== undefined && Buffer.compare(one.kv.value, other.kv.value) === 0;

export function applyStep(state: Map<string, Value>, { changes }: Step): void {
  for (const { key, value } of changes) {
    if (value === undefined) state.delete(key);
    else state.set(key, value);
  }
}

/** The keys after these steps. */
export function stateAfter(steps: readonly Step[]): Map<string, Value> {
  const state = new Map<string, Value>();
  for (const step of steps) applyStep(state, step);
  return state;
}
