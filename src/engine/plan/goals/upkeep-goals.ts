/** The goals whose rules, hazards and steps need no hosts. */
import type { Connection } from "../../../cluster-file/connection.ts";
import { compacted } from "./compacted.ts";
import { defragmented } from "./defragmented.ts";
import type { GoalKind } from "./goal.ts";
import { keysWritten } from "./keys-written.ts";
import { removed } from "./removed.ts";
import { writable } from "./writable.ts";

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
