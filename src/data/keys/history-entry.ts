import type { KeyValue } from "../../adapters/etcd/keys/api.ts";

export type HistoryEntry =
  /** kv: undefined for a deletion. seenAt: when the archive received it, in ISO 8601; etcd records no time. */
  | {
      readonly type: "change";
      readonly revision: bigint;
      readonly kv: KeyValue | undefined;
      readonly seenAt: string | undefined;
    }
  /** The key is gone at this revision, and its deletion is among the revisions that were not kept. */
  | { readonly type: "gone"; readonly revision: bigint }
  /** Of the revisions up to this one, only the last change of the key is kept. */
  | { readonly type: "compacted"; readonly revision: bigint }
  /** The last revision that was read. */
  | { readonly type: "end"; readonly revision: bigint };
