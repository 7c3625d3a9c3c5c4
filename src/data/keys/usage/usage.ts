/** Where the bytes of a database are. Bytes count keys and values, without what etcd and bbolt add to them. */
import type { Bytes } from "../../../adapters/etcd/keys/bytes.ts";
import type { ObjectChoice } from "../../kubernetes/selection.ts";

export interface UsageChoice {
  /** Only the keys that begin with this; all by default. */
  readonly prefix?: Bytes | undefined;
  /** Keys are grouped by this many parts between slashes after the prefix; 2 by default. */
  readonly depth?: number | undefined;
  /** Rows of each list; 10 by default. */
  readonly top?: number | undefined;
  /** Only these objects of Kubernetes, grouped by their kind and not by `depth`. `{}` chooses all. */
  readonly objects?: ObjectChoice | undefined;
}

export interface Amounts {
  /** The keys that exist, and their bytes. */
  readonly keys: number;
  readonly bytes: number;
  /** The sum of their versions: how often they were written since they were created. */
  readonly writes: number;
  /** The stored changes, of deleted keys too, and their bytes. Unknown for a running cluster. */
  readonly revisions: number | undefined;
  readonly storedBytes: number | undefined;
}

export interface NamedAmounts extends Amounts {
  /** A prefix or a key. */
  readonly name: Uint8Array;
  /** Of a prefix, with `objects`: as `kubectl get` takes it. */
  readonly resource?: string;
}

export interface Usage {
  /** In words, as of a `KeySet`. */
  readonly source: string;
  readonly revision: bigint;
  readonly total: Amounts;
  /** The prefixes with the most stored bytes, or else bytes. Each key counts for one prefix only. */
  readonly prefixes: readonly NamedAmounts[];
  /** The sum of the other prefixes, and their number. */
  readonly others: Amounts & { readonly prefixes: number };
  /** By bytes. */
  readonly largest: readonly NamedAmounts[];
  /** By stored changes, and then by version. Keys that were written once are left out. */
  readonly mostRewritten: readonly NamedAmounts[];
}
