/** `quorate state file`: the cluster file that was applied last, by any operator. */
import type { AppliedFile } from "../../adapters/records/applied-file.ts";
import { byHand, quorate } from "../../base/errors/advice.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { withCurrentRecords } from "../../engine/apply/exchange-records.ts";
import { observe } from "../../engine/observe/observe.ts";
import type { Context } from "../connect/context.ts";
import { latestApplied } from "../run/applied/compare-file.ts";
import { appliedByJournals } from "../run/applied/from-journals.ts";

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
