/** What the policy is given. Types only. */
import type { HealSpec } from "../../cluster-file/heal.ts";
import type { NoRepair, Repair } from "../../engine/diagnosis/repair.ts";
import type { Hold } from "./decision.ts";
import type { HealingPause } from "./reason.ts";
import type { History } from "./sight.ts";
import type { HealingMemory } from "./stored.ts";

export interface Case {
  readonly policy: HealSpec;
  readonly memory: HealingMemory;
  /** Empty while the last observation is too old. */
  readonly history: History;
  /** The clock of `history`. */
  readonly elapsed: number;
  /** The clock of `memory`, and of all other times here. */
  readonly now: number;
  /** When the open incident began. */
  readonly troubleSince: number;
  /** What `doctor --fix` would do, by the last examination that still applies. */
  readonly examined: { readonly repair: Repair | NoRepair; readonly ageMs: number } | undefined;
  /** By member of the cluster file. */
  readonly zones: Readonly<Record<string, string | undefined>>;
  /** Replaced members whose hosts answer again, and have something of them. */
  readonly returned: readonly string[];
  /** When the newest backup that has passed a test restore was taken. */
  readonly provenBackupAt: number | undefined;
  readonly duty: "active" | "standby" | "undecided";
  readonly paused: HealingPause | undefined;
  /** The command of a run or job that has not ended. */
  readonly running: string | undefined;
  readonly fileProblem: string | undefined;
  /** What the last attempt has met, until it is time for another. */
  readonly setback: Hold | undefined;
}
