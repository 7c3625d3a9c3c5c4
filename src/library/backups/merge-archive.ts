import { mergeArchive as mergeChains, type MergedArchive } from "../../use-cases/archive/archive-merge.js";
import type { Context } from "../context.js";
import { inTransfer, type JobOptions } from "../job.js";

/** Merge the small segments of every chain. */
export const mergeArchive = (context: Context, options: JobOptions = {}): Promise<MergedArchive> =>
  context.inVaults((world) => inTransfer(options, (transfer) => mergeChains(world, transfer)));
