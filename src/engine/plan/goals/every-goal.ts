/** Every goal: one line each. `goals.ts` makes the table and the type of a goal from it. */
export { absent } from "./absent.ts";
export { compacted } from "./compacted.ts";
export { defragmented } from "./defragmented.ts";
export { drilled } from "./drilled.ts";
export { memberStopped } from "./member-stopped.ts";
export { rebuilt } from "./rebuilt.ts";
export { removed } from "./removed.ts";
export { renewed } from "./renewed.ts";
export { restarted } from "./restarted.ts";
export { restored } from "./restored.ts";
export { running } from "./running.ts";
export { stopped } from "./stopped.ts";
export { usersAdded } from "./users-added.ts";
export { writable } from "./writable.ts";
export { keysWritten } from "./keys-written.ts";
export { recovered } from "./recovered.ts";
export { restoreUndone } from "./restore-undone.ts";
