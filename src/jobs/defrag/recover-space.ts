import { isNearlyFull } from "../../engine/observe/database.ts";
import { observeListed } from "../../engine/observe/observe-listed.ts";
import { observeEndpoints } from "../../engine/observe/observe.ts";
import { surveyDatabase } from "../run/survey/survey-database.ts";
import { hasHosts, type Site } from "../../world/upkeep-world.ts";
import { maintain } from "../run/maintain.ts";
import type { ChangeOptions, DowntimeOptions } from "../run/options.ts";
import type { ChangeResult } from "../run/result.ts";
import type { Context } from "../connect/context.ts";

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

/** As `keep`: no revision is that high. */
export const wholeHistory = 2n ** 63n;

/** Compact, defragment, and only then disarm the NOSPACE alarm. */
export function recoverSpace(context: Context, options: RecoverSpaceOptions = {}): Promise<RecoverSpaceResult> {
  const { keep = 0n, force, acceptDowntime } = options;
  return maintain(context, options, {
    planning: { goal: "writable", downtime: acceptDowntime },
    closer: (surveyed, world) => surveyDatabase(surveyed, world, { keep, force }),
    question: (cluster) =>
      keep === wholeHistory
        ? `Make ${cluster} accept writes again? Its history is kept.`
        : `Compact the whole history of cluster "${cluster}" and defragment it?`,
    afterDone: async (site) => ({ nearlyFull: await nearlyFullMembers(site) }),
  });
}

async function nearlyFullMembers(site: Site): Promise<string[]> {
  const { spec, world } = site;
  const etcd = hasHosts(site) ? await observeEndpoints(spec, world) : (await observeListed(spec, world)).etcd;
  return spec.members.flatMap(({ name }) => {
    const endpoint = etcd[name];
    return endpoint?.state === "serving" && isNearlyFull(spec, endpoint.status) ? [name] : [];
  });
}
