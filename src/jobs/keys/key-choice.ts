/** Which keys are written into a running cluster, and how. Types only. */
import type { Bytes } from "../../adapters/etcd/keys/bytes.ts";
import type { SelectionChoice } from "../../data/keys/key-selection.ts";

export interface KeyChoice extends SelectionChoice {
  /** Write copies, without leases. This replaces `prefix`, or else an export's prefix; it is put before `names`. */
  readonly toPrefix?: Bytes | undefined;
  /** Delete keys with the prefix that the source does not have. */
  readonly deleteExtra?: boolean | undefined;
  /** Write the keys without leases, so that they do not expire. */
  readonly dropLeases?: boolean | undefined;
  /** Write only the keys that the cluster lacks. */
  readonly missingOnly?: boolean | undefined;
  /** When a deletion is undone: give a key that was written anew its old value too. `exact` implies it. */
  readonly overwrite?: boolean | undefined;
  /** Write and delete the keys of leaders and locks like any others. Patroni may then promote a stale node. */
  readonly exact?: boolean | undefined;
}
