import type { Moment } from "../../data/archive/moment.js";
import { verifyArchive as replayAndCheck } from "./archive-state.js";
import type { Context } from "../connect/context.js";
import { inTransfer, type JobOptions } from "../run/job.js";

/** By default, the end of the archive. */
export interface VerifyArchiveOptions extends JobOptions, Pick<Moment, "revision" | "time"> {}

/** Replay the archive up to a moment, and check the result in a throw-away etcd. */
export function verifyArchive(context: Context, options: VerifyArchiveOptions = {}): ReturnType<typeof replayAndCheck> {
  const { time, revision = time === undefined ? "latest" : undefined } = options;
  return context.inVaults((world) =>
    inTransfer(options, (transfer) => replayAndCheck(world, { revision, time, ...transfer })),
  );
}
