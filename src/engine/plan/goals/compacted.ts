import type { Connection } from "../../../cluster-file/connection.ts";
import { rewriteHazards } from "../hazards/rewrites.ts";
import { accessHazards, downMemberHazards, soundHazards } from "../hazards/upkeep.ts";
import { compact } from "../rules/compact.ts";
import type { GoalKind } from "./goal.ts";

/** The history before a revision is compacted. */
export const compacted: GoalKind<"compacted", Connection> = {
  goal: "compacted",
  rules: [compact],
  hazards: [accessHazards, soundHazards, downMemberHazards, rewriteHazards],
  nothingToDo: (cluster, but) =>
    `Nothing to do: ${cluster} has no history before the revisions that are kept${but}; --keep sets their number, by default 1000.`,
  changesNoHost: true,
};
