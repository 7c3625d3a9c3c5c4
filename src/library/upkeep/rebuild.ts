import { compareHashes, type HashComparison } from "../../engine/observe/hashes.js";
import { surveyDatabase } from "../../use-cases/change/survey-database.js";
import { makeChange, type Change } from "../change/change.js";
import type { ChangeOptions } from "../change/options.js";
import type { ChangeResult } from "../change/result.js";
import type { Context } from "../context.js";

export interface RebuildOptions extends ChangeOptions {
  /** Its name in the cluster file. */
  readonly member: string;
  /** Even if its data is not known to be wrong. */
  readonly force?: boolean | undefined;
}

export interface RebuildResult extends ChangeResult {
  /** The comparison of all members' data; undefined unless a run was done. */
  readonly hashes?: HashComparison;
}

/** Replace wrong or broken data of a member by that of the others. */
export const rebuild = (context: Context, options: RebuildOptions): Promise<RebuildResult> =>
  context.inWorld({}, async (spec, world) => {
    const { member, force } = options;
    const change: Change = {
      spec,
      world,
      planning: { goal: "rebuilt" },
      closer: (surveyed) => surveyDatabase(surveyed, world, { rebuild: member, force }),
      question: `Remove ${member} from ${spec.name} and add it again, empty?`,
    };
    const result = await makeChange(context, change, options);
    if (result.report?.outcome !== "done") return result;
    return { ...result, hashes: await compareHashes(spec, world.cluster, world.clock) };
  });
