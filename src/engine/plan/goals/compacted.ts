import type { Connection } from "../../../cluster-file/connection.js";
import { accessHazards, downMemberHazards, soundHazards } from "../hazards/upkeep.js";
import { compact } from "../rules/compact.js";
import type { GoalKind } from "./goal.js";

/** The history before a revision is compacted. */
export const compacted: GoalKind<"compacted", Connection> = {
  goal: "compacted",
  rules: [compact],
  hazards: [accessHazards, soundHazards, downMemberHazards],
  nothingToDo: (cluster, but) => `Nothing to do: history of ${cluster} is already compacted${but}.`,
  changesNoHost: true,
};
