import type { Connection } from "../../../cluster-file/connection.js";
import { rewriteHazards } from "../hazards/rewrites.js";
import { accessHazards, downMemberHazards, soundHazards } from "../hazards/upkeep.js";
import { compact } from "../rules/compact.js";
import type { GoalKind } from "./goal.js";

/** The history before a revision is compacted. */
export const compacted: GoalKind<"compacted", Connection> = {
  goal: "compacted",
  rules: [compact],
  hazards: [accessHazards, soundHazards, downMemberHazards, rewriteHazards],
  nothingToDo: (cluster, but) =>
    `Nothing to do: ${cluster} has no history before the revisions that are kept${but}; --keep sets their number, by default 1000.`,
  changesNoHost: true,
};
