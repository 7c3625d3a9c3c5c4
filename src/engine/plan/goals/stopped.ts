import { unexpectedMemberHazards } from "../hazards/membership.js";
import { occupiedHazards, unitHazards } from "../hazards/places.js";
import { reachEveryone } from "../hazards/reach.js";
import { stopAll } from "../rules/stop.js";
import type { GoalKind } from "./goal.js";

/** No process runs; data is kept. */
export const stopped: GoalKind<"stopped"> = {
  goal: "stopped",
  rules: [stopAll],
  hazards: [unitHazards, occupiedHazards, reachEveryone, unexpectedMemberHazards],
  nothingToDo: (cluster, but) => `Nothing to do: no member of ${cluster} runs${but}.`,
  stopsMembers: true,
};
