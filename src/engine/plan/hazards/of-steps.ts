/** The hazards that depend on which steps a plan has. They are checked on a plan that was made without them. */
import type { HazardContext } from "../hazards.js";
import type { Plan, Problem } from "../plan.js";
import { firstLogHazards } from "./first-log.js";
import { hungDiskHazards } from "./hung-disks.js";
import { loggedInputHazards } from "./logged-input.js";
import { releaseHazards } from "./machine.js";
import { moveHazards } from "./move-target.js";
import { unmetNeeds } from "./needs.js";
import { reconfigHazards } from "./reconfig.js";
import { startScriptHazards } from "./start-scripts.js";
import { stopHazards } from "./stop-effects.js";
import { unknownVersionHazards } from "./unknown-version.js";
import { unreadMetricsHazards } from "./unseen.js";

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
