import { invariant } from "../../base/errors/errors.js";
import type { KeySet } from "../../data/keys/key-set.js";
import { applyKeys, surveyKeys, type KeyChoice, type KeySurvey } from "../../use-cases/keys/write-keys.js";
import { makeChange, type Change } from "../change/change.js";
import type { ChangeOptions } from "../change/options.js";
import type { ChangeResult } from "../change/result.js";
import type { Context } from "../context.js";

export interface WriteKeysOptions extends ChangeOptions, KeyChoice {
  /** From `readKeys` of any cluster, or from `withExportedKeys`. */
  readonly keys: KeySet;
}

/** Write keys into the running cluster, where they differ. Nothing restarts. */
export const writeKeys = (context: Context, options: WriteKeysOptions): Promise<ChangeResult> =>
  context.inWorld({}, (spec, world) => {
    let compared: KeySurvey | undefined;
    const change: Change = {
      spec,
      world,
      planning: { goal: "keys-written" },
      question: `Write these keys to ${spec.name}?`,
      async closer(surveyed) {
        compared = await surveyKeys(surveyed, world, options.keys, options);
        const { writes, extra } = compared;
        await options.onEvent?.({ type: "keys-compared", differences: writes.differences, extra });
        return compared;
      },
      apply(run) {
        invariant(compared !== undefined, "keys are compared before they are written");
        return applyKeys({ ...run, survey: compared });
      },
    };
    return makeChange(context, change, options);
  });
