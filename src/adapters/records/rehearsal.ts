/** What a rehearsal of a repair has found. It is stored as it is. Types only. */
import type { ErrorCode } from "../../base/errors/errors.ts";

export type RehearsedRepair = "restore" | "recover" | "rebuild";

export interface Rehearsal {
  readonly repair: RehearsedRepair;
  readonly cluster: string;
  /** What the data would come from or go to, in words: a backup, the survivor, or the member that is rebuilt. */
  readonly subject: string | undefined;
  /** When it ended; ISO 8601. */
  readonly at: string;
  /** True exactly when there is no obstacle. */
  readonly wouldWork: boolean;
  /** It is not fully tried: each obstacle is something that a start script may or may not do. */
  readonly isInconclusive?: true | undefined;
  /** Seconds in which the cluster would accept no write; undefined when it would not work. */
  readonly outageSeconds: number | undefined;
  readonly obstacles: readonly RehearsalProblem[];
  /** What the repair would set off, and other warnings of its plan. */
  readonly warnings: readonly RehearsalProblem[];
  readonly tried: readonly Tried[];
  /** Sentences about what could not be tried, each with its reason. */
  readonly untried: readonly string[];
}

export interface RehearsalProblem {
  readonly code: ErrorCode;
  readonly member: string | undefined;
  readonly message: string;
  /** What a host or the API server has answered. */
  readonly found?: string;
  /** The remedy, in words. */
  readonly next: string;
}

export interface Tried {
  /** A noun phrase, such as "the exchange of the data directories". */
  readonly what: string;
  /** Empty for what was tried on this machine. */
  readonly members: readonly string[];
}

export interface LastRehearsals {
  /** The last one of each repair, newest first. Absent: unknown. */
  readonly rehearsals?: readonly Rehearsal[] | undefined;
  /** Why their record cannot be read. */
  readonly rehearsalsError?: string | undefined;
}
