/** `quorate state file`: the cluster file that was applied last, by any operator. */
import type { AppliedFile } from "../../adapters/records/applied-file.js";
import { byHand, quorate } from "../../base/errors/advice.js";
import { QuorateError } from "../../base/errors/errors.js";
import { withCurrentRecords } from "../../engine/apply/exchange-records.js";
import { observe } from "../../engine/observe/observe.js";
import type { Context } from "../connect/context.js";
import { latestApplied } from "../run/applied/compare-file.js";
import { appliedByJournals } from "../run/applied/from-journals.js";

export interface LastApplied extends Pick<AppliedFile, "text" | "at" | "operator" | "machine"> {
  /** false: it comes from a copy on the hosts that does not count, so root on one host could have written it. */
  readonly isVouchedFor: boolean;
}

/** @throws QuorateError E_NO_RUN when no file is on record */
export const appliedFile = (context: Context): Promise<LastApplied> =>
  context.inWorld({ observing: true }, async (spec, world) => {
    const observation = await withCurrentRecords({ spec, world }, () => observe(spec, world, []));
    const site = { spec, world, env: context.options.env };
    const latest = (await latestApplied(world)) ?? (await appliedByJournals(site, observation));
    if (latest === undefined)
      throw new QuorateError(
        "E_NO_RUN",
        `no applied file of ${spec.name} is on record here, or on a host that answers`,
        {
          remedies: [byHand`${quorate("up")} records the file that it applies`],
        },
      );
    const { text, at, operator, machine, serial } = latest;
    return { text, at, operator, machine, isVouchedFor: serial === (await world.ledger.appliedFile())?.serial };
  });
