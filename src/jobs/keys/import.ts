import { invariant } from "../../base/errors/errors.ts";
import type { KeySet } from "../../data/keys/key-set.ts";
import type { KeyWrites } from "../../data/keys/key-writes.ts";
import { keyWriterOf, surveyKeys, type KeyChoice } from "./write-keys.ts";
import { maintain } from "../run/maintain.ts";
import type { ChangeOptions } from "../run/options.ts";
import type { ChangeResult } from "../run/result.ts";
import type { Context } from "../connect/context.ts";

export interface WriteKeysOptions extends ChangeOptions, KeyChoice {
  /** From `readKeys` of any cluster, or from `withExportedKeys`. */
  readonly keys: KeySet;
}

/** Write keys into the running cluster, where they differ. Nothing restarts. */
export function writeKeys(context: Context, options: WriteKeysOptions): Promise<ChangeResult> {
  let writes: KeyWrites | undefined;
  return maintain(context, options, {
    planning: { goal: "keys-written" },
    question: (cluster) => `${sourceAndLoss(writes)}Write these keys to cluster "${cluster}"?`,
    async closer(surveyed, world) {
      const compared = await surveyKeys(surveyed, world, options.keys, options);
      writes = compared.writes;
      const { extra, skipped, locks } = compared;
      await options.onEvent?.({ type: "keys-compared", differences: writes.differences, extra, skipped, locks });
      return compared;
    },
    keyWriter() {
      invariant(writes !== undefined, "keys are compared before they are written");
      return keyWriterOf(writes);
    },
  });
}

/** The question repeats the source and the loss, since it may follow thousands of differences. */
function sourceAndLoss(writes: KeyWrites | undefined): string {
  if (writes === undefined) return "";
  const existing = writes.differences.filter(({ before }) => before !== undefined);
  const deleted = existing.filter(({ after }) => after === undefined).length;
  const loss = `overwrites ${existing.length - deleted} and deletes ${deleted} of the cluster's keys`;
  return `This takes keys from ${writes.source.source}, and ${loss}.\n`;
}
