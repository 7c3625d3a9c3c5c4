/** What the triage knows of a cluster, as plain JSON. It has no imports, since the page reads evidence too. */

export const memberStates = [
  /** It follows the cluster's leader. */
  "serving",
  /** It runs on sound data, and knows no leader or does not answer. */
  "waiting",
  /** It does not run, and its data is sound. */
  "stopped",
  "damaged",
  /** It has no data, or has bootstrapped an empty cluster since it lost it. */
  "empty",
  /** Its data is that of another cluster, of another member, or of a member that was removed. */
  "other-history",
  /** The operator says that its host is switched off or destroyed. */
  "gone",
  /** It does not serve, and quorate has no way to its files. */
  "unreached",
  /** It does not serve, and its files are yet to be read. */
  "unread",
] as const;

export type MemberState = (typeof memberStates)[number];

export interface TriagedMember {
  readonly name: string;
  readonly state: MemberState;
  /** Its entry in the member list. none: it belongs to the cluster, and is not listed. */
  readonly seat: "voter" | "learner" | "none";
  /** It was added, and has never started. */
  readonly isUnstarted?: boolean | undefined;
  /** It serves other values than the majority has. */
  readonly isOutvoted?: boolean | undefined;
  /** Its state is known from its log or its process. Its files may hold a copy, and were not read. */
  readonly isUnread?: boolean | undefined;
}

export interface Wreck {
  readonly members: readonly TriagedMember[];
  /** Members with the cluster's history have a leader. */
  readonly hasQuorum: boolean;
  /** The first in the ranking of `judgeCopies`, and the highest revision that its database and WAL may reach. */
  readonly bestCopy?: { readonly name: string; readonly mostRevision?: number | undefined } | undefined;
  /** Two sides may each have writes that the other lacks. */
  readonly isForked?: boolean | undefined;
  /** A start of the sound members would lose committed entries, or elect no leader. */
  readonly isRestartUnsafe?: boolean | undefined;
  /** The newest one. Its revision is given only if it is of the same history as the copies. */
  readonly backup?: { readonly revision?: number | undefined } | undefined;
}
