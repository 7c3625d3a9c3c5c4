/** Every goal: one line each. `goals.ts` makes the table and the type of a goal from it. */
export { absent } from "./absent.js";
export { compacted } from "./compacted.js";
export { defragmented } from "./defragmented.js";
export { drilled } from "./drilled.js";
export { memberStopped } from "./member-stopped.js";
export { rebuilt } from "./rebuilt.js";
export { removed } from "./removed.js";
export { renewed } from "./renewed.js";
export { restarted } from "./restarted.js";
export { restored } from "./restored.js";
export { running } from "./running.js";
export { stopped } from "./stopped.js";
export { usersAdded } from "./users-added.js";
export { writable } from "./writable.js";
export { keysWritten } from "./keys-written.js";
export { recovered } from "./recovered.js";
export { restoreUndone } from "./restore-undone.js";
