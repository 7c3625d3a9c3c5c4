/** What a member's log shows, in a size that does not depend on the log's. */
import type { Origin } from "../../../platforms/site.ts";

/** The name of the only member of a log that does not say which it is. */
export const unnamed = "this member";

export interface LogEvidence {
  /** The times of the first and the last line; absent when no line has one. */
  readonly from?: number | undefined;
  readonly to?: number | undefined;
  /** The log was read up to `ClusterEvidence.at`. The end of a file may be any time ago. */
  readonly isLive: boolean;
  /** Some times had no zone and were read as UTC, so they compare only with others of this log. */
  readonly lacksZone: boolean;
  readonly lines: number;
  /** Lines that were cut, huge or binary. */
  readonly skipped: number;
  /** The number of starts of the process, and so the `run` of its last lines. */
  readonly starts?: number | undefined;
  /** What the lines around etcd's own tell of where it runs. */
  readonly origin?: Origin | undefined;
  /** In the order of their last lines. */
  readonly events: readonly LogEvent[];
  /** The last lines as readable text, without stack traces. */
  readonly tail: readonly string[];
}

/** Lines of one pattern that follow each other closely, within one run of the process. */
export interface LogEvent {
  /** The `kind` of its pattern in log/patterns. A line that tells of trouble is also a "warning" or an "error". */
  readonly kind: string;
  readonly count: number;
  /** The number of different seconds in which it has a line. One stall gives many lines in few seconds. */
  readonly seconds?: number | undefined;
  /** A line without a time, as of a panic, has that of the line before it. */
  readonly first?: number | undefined;
  readonly last?: number | undefined;
  /** The number of starts of the process that the log has up to here. */
  readonly run: number;
  /** The longest duration that its lines report. */
  readonly longestMs?: number | undefined;
  /** What the pattern took from the line with that duration, or else from the last one. */
  readonly fields: Readonly<Record<string, string>>;
  /** That line as short readable text. */
  readonly text: string;
  /** To bound the size, it joins older events of its kind: it may have long pauses, and span runs and subjects. */
  readonly isCoarse?: true | undefined;
}

/** What the log of one of etcd's clients says about etcd. */
export interface ClientLogEvidence {
  /** Such as "kube-apiserver". */
  readonly program?: string | undefined;
  /** Those that tell most come first. */
  readonly errors: readonly ClientError[];
}

export interface ClientError {
  readonly kind: ClientErrorKind;
  readonly count: number;
  /** The words of the error, without the rest of its line. */
  readonly text: string;
  readonly endpoint?: string | undefined;
}

export type ClientErrorKind =
  | "space"
  | "corrupt"
  | "other-cluster"
  | "too-large"
  | "expired"
  | "authority"
  | "unnamed"
  | "refused-certificate"
  | "scheme"
  | "token"
  | "login"
  | "gateway-name"
  | "api-off"
  | "second-learner"
  | "change-refused"
  | "no-such-member"
  | "dials-any-address"
  | "no-leader"
  | "overloaded"
  | "slow"
  | "learner"
  | "not-bootstrapped"
  | "selinux"
  | "disk"
  | "unhealthy-member"
  | "crash-loop"
  | "unresolved"
  | "refused"
  | "unreachable"
  | "compacted"
  | "lease"
  | "deadline"
  | "unknown";
