/** What a migration tells its caller. Types only. */
import type { Obstacle } from "../../platforms/bitnami/migration/manifests.ts";
import type { Direction } from "./record.ts";

/** It has no secret. */
export interface MigrationPlan {
  readonly cluster: string;
  /** NAMESPACE/NAME. */
  readonly statefulSet: string;
  readonly direction: Direction;
  /** Images. */
  readonly from: string;
  readonly to: string;
  /** An earlier run has begun this. */
  readonly continues: boolean;
  /** Those that are still to be replaced, in the expected order. */
  readonly pods: readonly string[];
  /** The Secret with the saved definition. */
  readonly secret: string;
  readonly notes: readonly string[];
  /** Each refuses the plan. */
  readonly obstacles: readonly Obstacle[];
}

export interface MigrationStep {
  readonly kind: "image" | "backup" | "save" | "define" | "transfer" | "replace" | "compare" | "close";
  /** What was done, for a person. */
  readonly text: string;
  readonly pod?: string | undefined;
}

export interface MigrateResult {
  /** unchanged: there was nothing to do. planned: `dryRun`. written: `out`. */
  readonly outcome: "done" | "unchanged" | "planned" | "written";
  readonly plan: MigrationPlan;
  /** The name of the backup that this call has taken. */
  readonly backup: string | undefined;
  readonly files: readonly string[];
}
