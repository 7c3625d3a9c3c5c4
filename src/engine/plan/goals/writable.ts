import type { Connection } from "../../../cluster-file/connection.ts";
import { defragmentRoomHazards } from "../hazards/defragment-room.ts";
import { rewriteHazards } from "../hazards/rewrites.ts";
import { accessHazards, pauseHazards, soundHazards } from "../hazards/upkeep.ts";
import { compactWhenFull } from "../rules/compact.ts";
import { defragmentAll } from "../rules/defragment.ts";
import { disarmSpace } from "../rules/disarm.ts";
import type { GoalKind } from "./goal.ts";

/** No database file has reached its quota, and no NOSPACE alarm is raised. */
export const writable: GoalKind<"writable", Connection> = {
  goal: "writable",
  rules: [compactWhenFull, defragmentAll, disarmSpace],
  hazards: [accessHazards, soundHazards, pauseHazards, defragmentRoomHazards, rewriteHazards],
  nothingToDo: (cluster, but) =>
    `Nothing to do: ${cluster} has no NOSPACE alarm, and no database file has reached its quota${but}.`,
  changesNoHost: true,
};
