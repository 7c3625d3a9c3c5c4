/**
 * What mends a fault, as plain JSON. A platform turns it into steps, and so it becomes words once, at the end. Types
 * only, and without imports, so that browser code can use them.
 */

export type Remedy = Action & Condition;

export interface Condition {
  /** A clause that only a person can check, such as "a disk is not mounted". The remedy applies only if it is true. */
  readonly if?: string | undefined;
  /** It applies only if the remedy before it does not. */
  readonly otherwise?: true | undefined;
  /** It applies only where a cluster file names the cluster, or only where none does. */
  readonly access?: "with-file" | "without-file" | undefined;
  /** A preparation, which is left out where an earlier step has said it. */
  readonly isOnce?: true | undefined;
  /** What joins its words to those before them, where the usual "; then " would be wrong. */
  readonly joint?: ", " | " and " | ", and " | ", or " | ", then " | "; " | "; then " | ": " | ". " | undefined;
}

/** Members are named as in findings. No members means all of them. */
export type Action =
  | ByHand
  | {
      readonly kind: "start" | "stop" | "restart";
      readonly members: readonly string[];
      /** The next step would do harm before the members serve, and a platform's start may return sooner. */
      readonly isAwaited?: true | undefined;
    }
  /** Flags have no dashes. The member reads them at its next start. */
  | {
      readonly kind: "set-flags";
      readonly members: readonly string[];
      readonly flags: Readonly<Record<string, string>>;
    }
  | { readonly kind: "remove-flags"; readonly members: readonly string[]; readonly flags: readonly string[] }
  /** For values that only the operator knows. `change` is a clause such as "raise quota-backend-bytes". */
  | { readonly kind: "change-settings"; readonly members: readonly string[]; readonly change: string }
  /** Edits of the owner's files on the member's host, in the order in which their line numbers stay true. */
  | { readonly kind: "edit-files"; readonly member: string; readonly edits: readonly LineEdit[] }
  | { readonly kind: "remove-variables"; readonly member: string; readonly variables: readonly string[] }
  /** `version` is absent where only the data knows it. */
  | { readonly kind: "set-version"; readonly member: string; readonly version?: string | undefined }
  | { readonly kind: "raise-memory"; readonly member: string; readonly limitBytes?: number | undefined }
  /** The member runs, and is restarted only where its platform needs that. */
  | { readonly kind: "raise-cpu"; readonly member: string; readonly limitCores: number }
  /** At least `bytes` must become free on the disk at `path` of each member. `path` is absent where it is unknown. */
  | {
      readonly kind: "free-space";
      readonly members: readonly string[];
      readonly bytes: number;
      readonly path?: string | undefined;
    }
  /** The member keeps its host and its data, and gets another disk for its data directory or its WAL. */
  | { readonly kind: "replace-disk"; readonly member: string; readonly holds: "data" | "wal" }
  /** A new member on another host takes its place. That needs a quorum of the others. */
  | { readonly kind: "replace-host"; readonly member: string }
  | { readonly kind: "read-log"; readonly member: string }
  /** Both need the member to be stopped, and delete nothing. */
  | { readonly kind: "set-data-aside" | "copy-data"; readonly member: string }
  /** Their data is on no volume. It is saved, and they get new containers with one. */
  | { readonly kind: "add-volume"; readonly members: readonly string[] }
  /** etcd's user becomes the owner of `directory`, which is as the member's process sees it. */
  | {
      readonly kind: "own-data";
      readonly member: string;
      readonly directory: string;
      /** The process could not create it. */
      readonly isMissing?: true | undefined;
    }
  /** For one that the member list does not have. After a recovery, `others` are the members by then, the survivor first. */
  | { readonly kind: "add-member"; readonly member: string; readonly others?: readonly string[] | undefined }
  /** It needs a quorum of the others, as `add-member` does. */
  | { readonly kind: "remove-member"; readonly member: string }
  /** A learner becomes a voter. */
  | { readonly kind: "promote-member"; readonly member: string }
  /** The member gives up its data, and gets that of the others. `id` replaces one that the evidence lacks. */
  | {
      readonly kind: "replace-member";
      readonly member: string;
      readonly id?: string | undefined;
      readonly isAlarmed?: boolean | undefined;
    }
  /** `peerUrls` is absent where only the operator knows them. isAlone: there is no other member to ask, so it must serve. */
  | {
      readonly kind: "set-peer-urls";
      readonly member: string;
      readonly peerUrls?: readonly string[];
      readonly isAlone?: true | undefined;
    }
  /** Forms the cluster anew from one member's data. Without `survivor`, the one with the newest data is meant. */
  | {
      readonly kind: "recover";
      readonly survivor?: string | undefined;
      /** The members whose hosts are not reached. Only a person knows that they serve no clients elsewhere. */
      readonly gone?: readonly string[] | undefined;
    }
  /** From the newest backup, or from a snapshot or data directory. `member` is the one on whose host that is. */
  | {
      readonly kind: "restore";
      readonly snapshot?: string | undefined;
      readonly member?: string | undefined;
      /** As in `recover`. */
      readonly gone?: readonly string[] | undefined;
    }
  | { readonly kind: "recover-space" | "disarm-alarms" }
  | { readonly kind: "compact"; readonly keep: number }
  | { readonly kind: "defragment"; readonly acceptsDowntime: boolean }
  /** isForced: they may not be due. isSelfMade: etcd has made them, with --auto-tls. */
  | {
      readonly kind: "renew-certificates";
      readonly members: readonly string[];
      readonly isForced?: true;
      readonly isSelfMade?: true;
    }
  | { readonly kind: "add-certificate-address"; readonly member: string; readonly address?: string | undefined }
  | { readonly kind: "replace-ca" }
  /** How the platform changes a part of the cluster that it keeps. `usual` is for platforms that do not keep it. */
  | {
      readonly kind: "by-platform";
      readonly topic: Topic;
      /** As in `change-settings`. */
      readonly change?: string | undefined;
      readonly usual?: readonly Remedy[] | undefined;
    }
  | Repeat;

/** One change of one line of a file. Lines count from 1. */
export type LineEdit = { readonly path: string; readonly line: number } & LineChange;

export type LineChange =
  | { readonly kind: "delete-line" }
  /** The line has `old` exactly once. An empty `text` deletes it. */
  | { readonly kind: "replace"; readonly old: string; readonly text: string }
  /** Every such character, which may be invisible. */
  | { readonly kind: "replace-character"; readonly codePoint: number; readonly text: string }
  | { readonly kind: "append" | "add-line-before"; readonly text: string }
  /** The white space at the line's start becomes so many spaces. */
  | { readonly kind: "indent"; readonly spaces: number }
  /** The white space at its end goes. */
  | { readonly kind: "trim" }
  /** Only the operator knows what is right, so this alone was not tried. `subject` is such as "--cert-file". */
  | { readonly kind: "correct"; readonly subject: string };

export type Topic =
  | ("versions" | "newer version" | "unfinished upgrade" | "unfinished downgrade")
  | ("certificates" | "wrong certificates" | "certificate files" | "CA" | "shared CA")
  | ("nodes" | "unstarted member")
  | ("settings" | "clients");

export type RemedyOf<Kind extends Action["kind"]> = Remedy & { readonly kind: Kind };

/** What is the same on every platform: a clause, with its commands at their places. */
export interface ByHand {
  readonly kind: "by-hand";
  readonly words: readonly (string | Command)[];
  /** The members that the clause restarts. An empty list means all of them. */
  readonly restarts?: readonly string[] | undefined;
}

/** The command that has failed, as it was or with another flag. */
export interface Repeat {
  readonly kind: "repeat";
  /** The whole clause, where it is not "run the same command again". */
  readonly words?: ByHand["words"] | undefined;
}

export interface Command {
  readonly argv: readonly string[];
  /** The flags that are added to reach the cluster: quorate's or etcdctl's. See `onVaults` and `withoutCluster`. */
  readonly flags?: "quorate" | "vaults" | "etcdctl" | "none" | undefined;
  /** etcdctl may choose any of its endpoints, so it gets only one that is not this member's. */
  readonly avoids?: string | undefined;
  /** The member at which etcdctl must be run, since no other serves. */
  readonly via?: string | undefined;
  /** Where etcdctl must ask, since the endpoints that named the cluster may no longer lead to it. */
  readonly endpoint?: string | undefined;
  /** No program may run it: the operator must replace a word in capitals, or add what the clause says. */
  readonly hasBlank?: true | undefined;
}

/** Which advised commands begin with sudo. had: all, as the run did. needs: those for the member's host. */
export type Sudo = "had" | "needs";

export interface Step {
  /** A clause without a full stop, with commands between backticks. It may contain outside text. */
  readonly text: string;
  /** Those commands as lists of arguments, except for any with a blank. */
  readonly commands: readonly (readonly string[])[];
  /** The condition under which the step applies. `text` does not have it. */
  readonly if?: string | undefined;
  /** It applies only if the steps with the condition before it do not. */
  readonly otherwise?: true | undefined;
}

/** What has advice, such as a problem or a failure. A sentence without remedies names no command, and repeats no run. */
export interface Advised extends Partial<Omit<Instructions, "next">> {
  readonly next?: string | undefined;
}

/** Remedies with their words. */
export interface Instructions {
  readonly remedies: readonly Remedy[];
  readonly steps: readonly Step[];
  /** All steps in one sentence, without a full stop. */
  readonly next: string;
  /** The commands of all steps, in their order. */
  readonly commands: readonly (readonly string[])[];
}
