/** The goals whose rules, hazards and steps need no hosts. */
import type { Connection } from "../../../cluster-file/connection.js";
import { compacted } from "./compacted.js";
import { defragmented } from "./defragmented.js";
import type { GoalKind } from "./goal.js";
import { keysWritten } from "./keys-written.js";
import { removed } from "./removed.js";
import { writable } from "./writable.js";

export type UpkeepGoal = (
  | typeof compacted
  | typeof defragmented
  | typeof keysWritten
  | typeof removed
  | typeof writable
)["goal"];

export const upkeepGoals: Readonly<Record<UpkeepGoal, GoalKind<UpkeepGoal, Connection>>> = {
  compacted,
  defragmented,
  "keys-written": keysWritten,
  removed,
  writable,
};
