import { unexpectedMemberHazards } from "../hazards/membership.ts";
import { occupiedHazards, unitHazards } from "../hazards/places.ts";
import { reachEveryone } from "../hazards/reach.ts";
import { stopAll } from "../rules/stop.ts";
import type { GoalKind } from "./goal.ts";

/** No process runs; data is kept. */
export const stopped: GoalKind<"stopped"> = {
  goal: "stopped",
  rules: [stopAll],
  hazards: [unitHazards, occupiedHazards, reachEveryone, unexpectedMemberHazards],
  nothingToDo: (cluster, but) => `Nothing to do: no member of ${cluster} runs${but}.`,
  stopsMembers: true,
};
