import { QuorateError } from "../../base/errors/errors.ts";
import { usualThreshold, type DefragThreshold } from "../../engine/observe/database.ts";
import { surveyDatabase } from "../run/survey/survey-database.ts";
import { maintain } from "../run/maintain.ts";
import type { ChangeOptions, DowntimeOptions } from "../run/options.ts";
import type { ChangeResult } from "../run/result.ts";
import type { Context } from "../connect/context.ts";

export interface DefragOptions extends ChangeOptions, DowntimeOptions {
  /** Every member, even if little is free, or its version has known defragmentation bugs. */
  readonly force?: boolean | undefined;
  /** Only members of whose file more than this is free: a whole number from 0 to 99. Default: 45. */
  readonly freeAbovePercent?: number | undefined;
  /** Only members whose file is larger than this, or than 80 % of its quota. Default: 100 MiB. */
  readonly sizeAboveBytes?: number | undefined;
}

/**
 * Defragment the members with much free space, one at a time.
 * @throws QuorateError E_USAGE for a threshold that is out of range, or given with `force`
 */
export async function defrag(context: Context, options: DefragOptions = {}): Promise<ChangeResult> {
  const threshold = thresholdOf(options);
  return maintain(context, options, {
    planning: { goal: "defragmented", downtime: options.acceptDowntime },
    closer: (surveyed, world) => surveyDatabase(surveyed, world, { force: options.force, threshold }),
    question: (cluster) => `Defragment ${cluster}? Each member is unavailable for a moment, one after the other.`,
  });
}

export const isFreePercent = (value: number): boolean => Number.isInteger(value) && value >= 0 && value < 100;

function thresholdOf({ force, freeAbovePercent, sizeAboveBytes }: DefragOptions): DefragThreshold | undefined {
  if (freeAbovePercent === undefined && sizeAboveBytes === undefined) return undefined;
  if (force === true)
    throw new QuorateError("E_USAGE", "--force defragments every member, so it takes no threshold", {
      next: "leave out --force, or --free-above and --size-above",
    });
  const freePercent = freeAbovePercent ?? usualThreshold.freePercent;
  const sizeBytes = sizeAboveBytes ?? usualThreshold.sizeBytes;
  if (!isFreePercent(freePercent))
    throw new QuorateError("E_USAGE", "freeAbovePercent is no share of a file", {
      expected: "a whole number from 0 to 99",
      found: String(freePercent),
    });
  if (!Number.isSafeInteger(sizeBytes) || sizeBytes < 0)
    throw new QuorateError("E_USAGE", "sizeAboveBytes is no size", {
      expected: "a whole number, 0 or more",
      found: String(sizeBytes),
    });
  return { freePercent, sizeBytes };
}
