import { demandMembers } from "../run/check-options.ts";
import type { Context } from "../connect/context.ts";
import { makeChange } from "../run/change.ts";
import type { ChangeOptions } from "../run/options.ts";
import type { ChangeResult } from "../run/result.ts";

export interface StopOptions extends ChangeOptions {
  /** Stop only this member, by its name in the cluster file. That is refused unless the others serve without it. */
  readonly member?: string | undefined;
}

/** End the process of every member, or of one; the data is kept. */
export const stop = (context: Context, options: StopOptions = {}): Promise<ChangeResult> =>
  context.inWorld({}, (spec, world) => {
    const { member } = options;
    if (member === undefined) {
      const question = `Stop cluster "${spec.name}"? It is unavailable until the next \`quorate up\`.`;
      return makeChange(context, { spec, world, planning: { goal: "stopped" }, question }, options);
    }
    demandMembers(spec, [member]);
    const planning = { goal: "member-stopped", only: [member] } as const;
    return makeChange(context, { spec, world, planning, question: `Stop ${member}?` }, options);
  });
