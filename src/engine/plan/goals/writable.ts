import type { Connection } from "../../../cluster-file/connection.js";
import { defragmentRoomHazards } from "../hazards/defragment-room.js";
import { rewriteHazards } from "../hazards/rewrites.js";
import { accessHazards, pauseHazards, soundHazards } from "../hazards/upkeep.js";
import { compactWhenFull } from "../rules/compact.js";
import { defragmentAll } from "../rules/defragment.js";
import { disarmSpace } from "../rules/disarm.js";
import type { GoalKind } from "./goal.js";

/** No database file has reached its quota, and no NOSPACE alarm is raised. */
export const writable: GoalKind<"writable", Connection> = {
  goal: "writable",
  rules: [compactWhenFull, defragmentAll, disarmSpace],
  hazards: [accessHazards, soundHazards, pauseHazards, defragmentRoomHazards, rewriteHazards],
  nothingToDo: (cluster, but) =>
    `Nothing to do: ${cluster} has no NOSPACE alarm, and no database file has reached its quota${but}.`,
  changesNoHost: true,
};
