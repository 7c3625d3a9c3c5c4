import { demandMembers } from "../run/check-options.ts";
import type { Context } from "../connect/context.ts";
import { makeChange } from "../run/change.ts";
import type { ChangeOptions, DowntimeOptions } from "../run/options.ts";
import type { ChangeResult } from "../run/result.ts";

export interface RestartOptions extends ChangeOptions, DowntimeOptions {
  /** Their names in the cluster file. */
  readonly members: readonly string[];
}

/** Restart members one after the other, with the units that they have. */
export const restart = (context: Context, options: RestartOptions): Promise<ChangeResult> =>
  context.inWorld({}, (spec, world) => {
    const { members, acceptDowntime } = options;
    demandMembers(spec, members);
    const planning = { goal: "restarted", only: members, downtime: acceptDowntime } as const;
    return makeChange(context, { spec, world, planning, question: `Restart ${members.join(", ")}?` }, options);
  });
