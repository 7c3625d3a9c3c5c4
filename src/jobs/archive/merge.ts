import { mergeArchive as mergeChains, type MergedArchive } from "./archive-merge.js";
import type { Context } from "../connect/context.js";
import { inTransfer, type JobOptions } from "../run/job.js";

/** Merge the small segments of every chain. */
export const mergeArchive = (context: Context, options: JobOptions = {}): Promise<MergedArchive> =>
  context.inVaults((world) => inTransfer(options, (transfer) => mergeChains(world, transfer)));
