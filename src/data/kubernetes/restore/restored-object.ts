import type { ObjectKey } from "../object-key.ts";

/** What the restore of a namespace does about one object. It has no data of the object. */
export interface RestoredObject extends ObjectKey {
  readonly key: string;
  /** exists: the cluster has an object of this name, which stays as it is. */
  readonly action: "restore" | "exists" | "leave-out";
  /** Why it is left out, what is changed in it, and what the operator should know. */
  readonly notes: readonly string[];
  /** The fields in which the written object differs from the stored one. */
  readonly changedFields: readonly string[];
}

export interface NamespaceReport {
  /** All objects of the namespace except events, and the definitions that are restored for them. */
  readonly objects: readonly RestoredObject[];
  /** The keys that are written to record the addresses and node ports of Services. */
  readonly allocations: readonly string[];
  /** No owner gets a new UID. */
  readonly keepsUids: boolean;
}
