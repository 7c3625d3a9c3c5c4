/** The options and the result of `recover`. */
import type { Diagnosis } from "../../engine/recovery/diagnosis.ts";
import type { RecoveryOptions } from "../../engine/recovery/situation.ts";
import type { NameOptions } from "../run/consent.ts";
import type { ChangeOptions, TrialOptions } from "../run/options.ts";
import type { ChangeResult } from "../run/result.ts";

/** `name` is needed only where writes may be lost, or a voter is removed. */
export interface RecoverOptions extends ChangeOptions, NameOptions, RecoveryOptions, TrialOptions {}

/** The result of the last case. */
export interface RecoverResult extends ChangeResult {
  readonly diagnosis: Diagnosis;
  /** Set when the cluster serves again from one member's data. */
  readonly survivor?: {
    readonly name: string;
    /** Paths on its host that have its earlier data. */
    readonly kept: readonly string[];
    /** Members of the cluster file that have not joined yet. */
    readonly missing: readonly string[];
    /** Its database fills its quota, so etcd rejects the next write. A replay of the WAL brings old revisions back. */
    readonly isFull?: true;
  };
}
