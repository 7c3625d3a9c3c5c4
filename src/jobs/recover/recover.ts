/** `quorate recover`: finds out what is broken, and repairs one case after the other. */
import type { Context } from "../connect/context.ts";
import { carryOut } from "../run/change.ts";
import { demandMembers } from "../run/check-options.ts";
import { demandSameName } from "../run/consent.ts";
import { inWorldOfRepair, needsFence } from "../run/fence.ts";
import { planAgain } from "../run/plan-again.ts";
import { hasEnded } from "../run/result.ts";
import type { RecoverOptions, RecoverResult } from "./options.ts";
import type { PlannedRecovery } from "./plan-recovery.ts";
import { concludeCase, demandNewCase, prepareCase, withDiagnosedCase, type EndedCase } from "./recovery-case.ts";
import { afterRemoval, isRemovalDue, removeGone, resultOfRemoval } from "./remove-gone.ts";
import { withAppliedFile } from "../run/applied/applied-context.ts";

/** Is asked after a repair whether the job ends with that, and leaves this next case unreported. */
export type EndsBefore = (next: PlannedRecovery) => boolean;

/** It ends, because no case is repaired twice. */
export async function recover(
  given: Context,
  options: RecoverOptions = {},
  endsBefore?: EndsBefore,
): Promise<RecoverResult> {
  let context = await withAppliedFile(given, options);
  let { gone = [] } = options;
  let repaired: RecoverResult[] = [];
  for (;;) {
    // As soon as there is a quorum, since etcd may accept no new member while those that are gone are listed.
    if (await isRemovalDue(context, gone, { warns: repaired.length === 0 })) {
      const removal = await removeGone(context, { ...options, gone });
      if (!hasEnded(removal) || (await context.readConnection()).canRepair !== true)
        return resultOfRemoval(removal, gone);
      context = afterRemoval(context, removal.plan);
      gone = [];
      repaired = [];
    }
    const { result, isLast } = await planAgain(() => repairNextCase(context, options, repaired, endsBefore), options);
    if (isLast) return result;
    repaired.push(result);
  }
}

const repairNextCase = (
  context: Context,
  options: RecoverOptions,
  repaired: readonly RecoverResult[],
  endsBefore: EndsBefore | undefined,
): Promise<EndedCase> =>
  inWorldOfRepair(context, {}, async (site) => {
    demandMembers(site.spec, options.replaceData ?? [], "--replace-data");
    demandSameName(site.spec.name, options);
    const last = repaired.at(-1);
    const startOver = options.startOver === true && last === undefined;
    return withDiagnosedCase(site, { ...options, startOver }, async (recovery) => {
      if (recovery.diagnosis.needsFence === true) return needsFence;
      if (last !== undefined && endsBefore?.(recovery) === true) return { result: last, isLast: true };
      const prepared = await prepareCase(context, site, recovery, options);
      options.onEvent?.({ type: "diagnosed", recovery, repairs: repaired.length });
      demandNewCase(recovery, repaired);
      const applied = await carryOut(context, prepared, options);
      return concludeCase(site, recovery, applied);
    });
  });
