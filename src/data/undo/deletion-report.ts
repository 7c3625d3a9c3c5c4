import type { HistorySource } from "./history.ts";

/** A deletion, without values. Keys are as `keyText` gives them. */
export interface Deletion {
  /** What chooses it. */
  readonly id: string;
  /** entries: of a WAL, which has no revisions. between: somewhere after `first`, up to `last`. */
  readonly span: "revisions" | "entries" | "between";
  readonly first: bigint;
  readonly last: bigint;
  /** Of a whole namespace: its `deletionTimestamp`. */
  readonly since: string | undefined;
  /** The number of keys that it is known to have deleted, and the first of them. */
  readonly keys: number;
  readonly firstKey: string;
  /** The keys have had their values again since. */
  readonly isUndone: boolean;
  readonly sources: readonly (HistorySource & { readonly keys: number })[];
  /** They may have been written again before the deletion. */
  readonly mayBeOld: readonly string[];
  /** A WAL has the request that writes them, and does not show whether etcd applied it. */
  readonly unconfirmed: readonly string[];
  /** No source has their values. */
  readonly missing: readonly string[];
  /** They have got other values since, which are overwritten. Empty for a namespace, whose objects stay. */
  readonly rewritten: readonly string[];
  /** It may have deleted more keys, of which no source has even the name. */
  readonly mayLackKeys: boolean;
}

export interface PossibleValue {
  /** The undo takes this value. */
  readonly isChosen: boolean;
  readonly source: string;
  readonly bytes: number;
  /** An excerpt of a text, or the names of the fields in which an object of Kubernetes differs from the first. */
  readonly shown: string;
}

export interface OpenKey {
  readonly key: string;
  readonly values: readonly PossibleValue[];
}
