import { surveyDatabase } from "../../use-cases/change/survey-database.js";
import { makeChange, type Change } from "../change/change.js";
import type { ChangeOptions, DowntimeOptions } from "../change/options.js";
import type { ChangeResult } from "../change/result.js";
import type { Context } from "../context.js";

export interface DefragOptions extends ChangeOptions, DowntimeOptions {
  /** Every member, even if little is free or its version has known faults in this. */
  readonly force?: boolean | undefined;
}

/** Defragment the members with much free space, one at a time. */
export const defrag = (context: Context, options: DefragOptions = {}): Promise<ChangeResult> =>
  context.inWorld({}, (spec, world) => {
    const change: Change = {
      spec,
      world,
      planning: { goal: "defragmented", downtime: options.acceptDowntime },
      closer: (surveyed) => surveyDatabase(surveyed, world, { force: options.force }),
      question: `Defragment ${spec.name}? Each member is unavailable for a moment, one after the other.`,
    };
    return makeChange(context, change, options);
  });
