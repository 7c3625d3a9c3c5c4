import type { Context } from "../context.js";
import { makeChange } from "./change.js";
import type { ChangeOptions } from "./options.js";
import type { ChangeResult } from "./result.js";

/** End every member's process; the data is kept. */
export const stop = (context: Context, options: ChangeOptions = {}): Promise<ChangeResult> =>
  context.inWorld({}, (spec, world) => {
    const question = `Stop cluster "${spec.name}"? It is unavailable until the next \`quorate up\`.`;
    return makeChange(context, { spec, world, planning: { goal: "stopped" }, question }, options);
  });
