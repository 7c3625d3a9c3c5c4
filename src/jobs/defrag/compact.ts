import { QuorateError } from "../../base/errors/errors.ts";
import { surveyDatabase } from "../run/survey/survey-database.ts";
import { maintain } from "../run/maintain.ts";
import type { ChangeOptions } from "../run/options.ts";
import type { ChangeResult } from "../run/result.ts";
import type { Context } from "../connect/context.ts";

export interface CompactOptions extends ChangeOptions {
  /** Number of the newest revisions to keep. Default: 1000. */
  readonly keep?: bigint | undefined;
  /** In place of `keep`: compact up to this revision, which can still be read. */
  readonly revision?: bigint | undefined;
  /**
   * Compact also when the changes of the revision cannot be read, as with rights on only some keys. If that revision
   * deletes a key and writes it again, etcd can destroy the key's value. A revision that is seen to do so is still avoided.
   */
  readonly force?: boolean | undefined;
}

/** Enough for watchers that were disconnected for a moment to resume. */
export const defaultKeep = 1000n;

/** Remove superseded revisions. */
export async function compact(context: Context, options: CompactOptions = {}): Promise<ChangeResult> {
  const { keep, revision } = options;
  if (keep !== undefined && revision !== undefined)
    throw new QuorateError("E_USAGE", "--keep and --revision exclude each other");
  const history = revision === undefined ? { keep: keep ?? defaultKeep } : { revision };
  return maintain(context, options, {
    planning: { goal: "compacted" },
    closer: (surveyed, world) => surveyDatabase(surveyed, world, { ...history, acceptsUnread: options.force }),
    question: (cluster) => `Compact the history of ${cluster}? It can no longer be read or watched.`,
  });
}
