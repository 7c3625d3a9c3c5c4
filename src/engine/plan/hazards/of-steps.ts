/** The hazards that depend on which steps a plan has. They are checked on a plan that was made without them. */
import type { HazardContext } from "../hazards.ts";
import type { Plan, Problem } from "../plan.ts";
import { firstLogHazards } from "./first-log.ts";
import { hungDiskHazards } from "./hung-disks.ts";
import { loggedInputHazards } from "./logged-input.ts";
import { releaseHazards } from "./machine.ts";
import { moveHazards } from "./move-target.ts";
import { unmetNeeds } from "./needs.ts";
import { reconfigHazards } from "./reconfig.ts";
import { startScriptHazards } from "./start-scripts.ts";
import { stopHazards } from "./stop-effects.ts";
import { unknownVersionHazards } from "./unknown-version.ts";
import { unreadMetricsHazards } from "./unseen.ts";

const checks = [
  releaseHazards,
  unmetNeeds,
  loggedInputHazards,
  stopHazards,
  hungDiskHazards,
  firstLogHazards,
  moveHazards,
  unreadMetricsHazards,
  reconfigHazards,
  startScriptHazards,
  unknownVersionHazards,
];

export const hazardsOfSteps = (context: HazardContext, plan: Plan): Problem[] =>
  checks.flatMap((check) => check(context, plan));
