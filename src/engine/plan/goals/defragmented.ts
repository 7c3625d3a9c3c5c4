import { formatSize } from "../../../cluster-file/quantities.ts";
import { usualThreshold } from "../../observe/database.ts";
import type { Connection } from "../../../cluster-file/connection.ts";
import { defragmentRoomHazards } from "../hazards/defragment-room.ts";
import { accessHazards, pauseHazards, soundHazards } from "../hazards/upkeep.ts";
import { defragment } from "../rules/defragment.ts";
import type { GoalKind } from "./goal.ts";

const { sizeBytes, freePercent } = usualThreshold;
const defaults = `By default, a file must be over ${formatSize(sizeBytes)} (--size-above) or near its quota, and over ${freePercent} % free (--free-above).`;

/** No database file holds much free space. */
export const defragmented: GoalKind<"defragmented", Connection> = {
  goal: "defragmented",
  provesVoters: "unless-full",
  rules: [defragment],
  hazards: [accessHazards, soundHazards, pauseHazards, defragmentRoomHazards],
  nothingToDo: (cluster, but) =>
    `Nothing to do: no database file of ${cluster} is both large and fragmented enough to be worth a pause${but}. ${defaults} Old revisions become free space only through a compaction, and --force defragments all.`,
  changesNoHost: true,
};
