import type { ByHand } from "../../base/errors/remedy.ts";
import type { DefragThreshold } from "../observe/database.ts";
import { withMember, type Facts } from "../observe/facts.ts";
import type { KeySummary } from "../steps/write-keys.ts";
import type { Removal } from "./gone-members.ts";
import type { DisksByMember } from "../observe/member-disk.ts";

/** Input for maintaining the database besides the facts: the operator's options, and results of the database survey. */
export interface Upkeep {
  /** Defragment every member, even if little of its file is free or its version has a known fault. */
  readonly force: boolean;
  /** The operator's own threshold for defragmenting, with the names of the members that exceed it. */
  readonly threshold?: (DefragThreshold & { readonly exceededBy: readonly string[] }) | undefined;
  /** Revision (decimal) up to which to compact; "" when nothing is to be compacted. */
  readonly compactTo: string;
  /** Why `compactTo` is not the revision that was asked for; absent when it is. */
  readonly rewrites?: Rewrites | undefined;
  /** All members that serve have already compacted up to this revision. */
  readonly compacted: boolean;
  /** Members whose database files have almost no free space: a tenth or less. */
  readonly tight: readonly string[];
  /** Only without a cluster file: the disks of the members whose hosts were named. */
  readonly disks?: DisksByMember | undefined;
  /** The member that is to be rebuilt from the others; "" when none is. */
  readonly rebuild: string;
  /** Members, by name, whose data differs from the majority's, or that are rebuilt with `--force`. */
  readonly condemned: readonly string[];
  /** Members, by name, that were observed to have the data of the majority, whatever an alarm says. */
  readonly cleared: readonly string[];
  /** Voters that are down, and in the way of the rebuild. They keep their files, and join again as the next cases. */
  readonly removedFirst?: readonly string[] | undefined;
  /** Why the others cannot be relied on to have the right data; "" when they can. */
  readonly doubt: string;
  /** The members that are gone, for their removal. */
  readonly removal?: Removal | undefined;
  /** The keys to write; absent when none differs. */
  readonly keys?: KeySummary | undefined;
  /** What will still be missing once the keys are written. */
  readonly shortfalls?: readonly Shortfall[];
}

interface Shortfall {
  /** Absent: it is of a namespace. */
  readonly code?: "E_KEYS_KEPT" | "E_UNDO_INCOMPLETE";
  readonly message: string;
  readonly next: string;
  readonly remedy?: ByHand;
}

/** A rewrite is a revision that deletes a key and writes it again. No compaction may be at one. */
export interface Rewrites {
  /** The revision (decimal) that was asked for. */
  readonly wanted: string;
  /** The rewrites in a row that end with it. */
  readonly count: number;
  /** Why the revision before those could not be read. */
  readonly why?: string | undefined;
}

export const noUpkeep: Upkeep = {
  force: false,
  compactTo: "",
  compacted: false,
  tight: [],
  rebuild: "",
  condemned: [],
  cleared: [],
  doubt: "",
};

/** The facts, with the results of the database survey. */
export function withUpkeep(facts: Facts, upkeep: Upkeep | undefined): Facts {
  if (upkeep === undefined) return facts;
  const { compacted, compactTo, tight, condemned, cleared } = upkeep;
  const spared = cleared.reduce((sum, name) => withMember(sum, name, { corrupt: undefined }), facts);
  // Only a removal ends that verdict, so a member that an interrupted run has removed would be rebuilt twice.
  const listed = condemned.filter((name) => facts.members[name]?.listed !== "absent");
  const marked = listed.reduce((sum, name) => withMember(sum, name, { corrupt: true }), spared);
  return { ...marked, compactedTo: compacted ? compactTo : undefined, defragmented: tight };
}
