import { authHazards, deniedHazards } from "../hazards/auth.ts";
import { putUsers } from "../rules/auth.ts";
import type { GoalKind } from "./goal.ts";

/** etcd has the users and roles of the spec, which names only those of one new client. Other edits of the file wait. */
export const usersAdded: GoalKind<"users-added"> = {
  goal: "users-added",
  rules: [putUsers],
  hazards: [deniedHazards, authHazards],
  nothingToDo: (cluster, but) => `Nothing to do: ${cluster} has these users${but}.`,
  changesNoHost: true,
};
