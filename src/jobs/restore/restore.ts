/** `quorate restore`: replaces the cluster's data by that of a backup, or continues doing so. The old data is kept. */
import { inWorkFolder } from "../../base/files/work-folder.ts";
import { platformOfCluster } from "../../platforms/of-cluster.ts";
import type { Context } from "../connect/context.ts";
import { changeAndCheck } from "../run/change.ts";
import { inWorldOfRepair, needsFence } from "../run/fence.ts";
import { inheritRecords } from "./inherit-records.ts";
import {
  demandFitOptions,
  demandPossibleFence,
  type RestoreChoices,
  type RestoreOptions,
  type RestoreResult,
} from "./options.ts";
import { planRestore } from "./restore-run.ts";
import { withoutGone } from "./without-gone.ts";
import { withAppliedFile } from "../run/applied/applied-context.ts";

export async function restore(
  given: Context,
  options: RestoreOptions & Pick<RestoreChoices, "isRehearsal"> = {},
): Promise<RestoreResult> {
  demandFitOptions(options);
  if (given.options.vaults?.from !== undefined) await inheritRecords(given, options);
  const applied = await withAppliedFile(given, options);
  const spec = await applied.readSpec();
  demandPossibleFence(spec, options);
  const hasNodes = platformOfCluster(spec).hasControlPlane === true;
  const nodes = hasNodes ? await (await import("./lost-nodes.ts")).lostNodes(applied, options) : undefined;
  const context = await withoutGone(applied, options.gone ?? []);
  return inWorkFolder((folder) =>
    inWorldOfRepair(context, { check: true, behindFence: options.fence }, async (site, isBehindFence) => {
      const fence = isBehindFence || options.fence;
      const restoring = await planRestore(context, site, { ...options, fence, folder }, nodes);
      if (restoring === needsFence) return needsFence;
      const result = await changeAndCheck(context, restoring.change, options, restoring.planned);
      return restoring.conclude(result);
    }),
  );
}
