/** Rehearsals as plain JSON. Types only, with the conventions of state.ts. */
import type { ProblemView } from "./views.ts";

export interface RehearsalsState {
  /** false: the members cannot be repaired from here, as with endpoints alone. */
  readonly canRun: boolean;
  /** The last one of each repair in the records of this machine, newest first. */
  readonly last?: readonly RehearsalState[] | undefined;
  /** Why they are unknown. */
  readonly error?: string | undefined;
}

export interface RehearsalState {
  readonly repair: "restore" | "recover" | "rebuild";
  /** When it ended. */
  readonly at: number;
  /** The backup, the survivor, or the member that would be rebuilt. */
  readonly subject?: string | undefined;
  readonly wouldWork: boolean;
  /** It is not fully tried: each obstacle is something that a start script may or may not do. */
  readonly isInconclusive?: true | undefined;
  /** The expected time without writes; absent when it would not work. */
  readonly outageMs?: number | undefined;
  /** The obstacles, which have the severity "refuse", and then the warnings. */
  readonly problems: readonly ProblemView[];
  /** What could not be tried, each with its reason. */
  readonly untried: readonly string[];
}
