import { isNearlyFull } from "../../engine/observe/database.js";
import { observeEndpoints } from "../../engine/observe/observe.js";
import { surveyDatabase } from "../../use-cases/change/survey-database.js";
import { makeChange, type Change } from "../change/change.js";
import type { ChangeOptions, DowntimeOptions } from "../change/options.js";
import type { ChangeResult } from "../change/result.js";
import type { Context } from "../context.js";

export interface RecoverSpaceOptions extends ChangeOptions, DowntimeOptions {
  /** Number of the newest revisions to keep. Default: none. */
  readonly keep?: bigint | undefined;
  /** Even if the members' version has known faults in this. */
  readonly force?: boolean | undefined;
}

export interface RecoverSpaceResult extends ChangeResult {
  /** Members that still use more than 80 % of their quota; undefined unless a run was done. */
  readonly nearlyFull?: readonly string[];
}

/** Compact, defragment, and only then disarm the NOSPACE alarm. */
export const recoverSpace = (context: Context, options: RecoverSpaceOptions = {}): Promise<RecoverSpaceResult> =>
  context.inWorld({}, async (spec, world) => {
    const { keep = 0n, force, acceptDowntime } = options;
    const change: Change = {
      spec,
      world,
      planning: { goal: "writable", downtime: acceptDowntime },
      closer: (surveyed) => surveyDatabase(surveyed, world, { keep, force }),
      question: `Compact the whole history of ${spec.name} and defragment it?`,
    };
    const result = await makeChange(context, change, options);
    if (result.report?.outcome !== "done") return result;
    const etcd = await observeEndpoints(spec, world);
    const close = spec.members.filter(({ name }) => {
      const endpoint = etcd[name];
      return endpoint?.state === "serving" && isNearlyFull(spec, endpoint.status);
    });
    return { ...result, nearlyFull: close.map(({ name }) => name) };
  });
