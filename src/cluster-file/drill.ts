/** The section `drill` of the cluster file. */
export const faults = ["kill-leader", "kill-follower", "transfer-leadership"] as const;

/** What a drill does to one member. */
export type Fault = (typeof faults)[number];

export interface DrillSpec {
  /** Time between two drills that `quorate serve` starts. */
  readonly everyMs: number;
  /** The faults that take turns; at least one. */
  readonly faults: readonly Fault[];
}
