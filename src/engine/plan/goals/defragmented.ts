import type { Connection } from "../../../cluster-file/connection.js";
import { defragmentRoomHazards } from "../hazards/defragment-room.js";
import { accessHazards, pauseHazards, soundHazards } from "../hazards/upkeep.js";
import { defragment } from "../rules/defragment.js";
import type { GoalKind } from "./goal.js";

/** No database file holds much free space. */
export const defragmented: GoalKind<"defragmented", Connection> = {
  goal: "defragmented",
  rules: [defragment],
  hazards: [accessHazards, soundHazards, pauseHazards, defragmentRoomHazards],
  nothingToDo: (cluster, but) =>
    `Nothing to do: no member of ${cluster} has enough free space in its database file to be worth a pause${but}; old revisions become free space only through \`quorate compact\`, and --force defragments all.`,
  changesNoHost: true,
};
