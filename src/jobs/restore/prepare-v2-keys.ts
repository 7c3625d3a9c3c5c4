/** What a restore does about the keys of the v2 API. They become part of the new data, so no later step can lose them. */
import { canServeV2, servesV2 } from "../../data/backup/v2-part.js";
import type { Spec } from "../../cluster-file/spec.js";
import { QuorateError } from "../../base/errors/errors.js";
import type { RestoreChoices } from "./prepare-restore.js";
import type { FetchedSnapshot } from "./restore-source.js";

export interface PreparedV2Keys {
  /** For each member's new data; absent when no such keys are restored. */
  readonly keys?: FetchedSnapshot["v2Keys"];
  /** What becomes of the keys, in words; absent when neither the source nor the cluster has that API. */
  readonly outcome?: string;
}

/** @throws QuorateError E_RESTORE_SOURCE when the keys would be lost, and the operator has not accepted that */
export function prepareV2Keys(
  spec: Spec,
  { title, v2Keys }: FetchedSnapshot,
  version: string,
  { dropV2 }: RestoreChoices,
): PreparedV2Keys {
  const isServed = servesV2(spec, version);
  if (v2Keys === undefined) return isServed ? { outcome: "none in this source, so the v2 API starts empty" } : {};
  const amount = `${v2Keys.length} with their directories`;
  if (dropV2 === true) return { outcome: `${amount}, which are left out` };
  if (!isServed) {
    const why = canServeV2(version) ? "the cluster file does not enable it" : `etcd ${version} does not have it`;
    const settings = `${canServeV2(version) ? "" : "a `version` of 3.5 and "}\`enable-v2: true\` under \`settings\``;
    throw new QuorateError("E_RESTORE_SOURCE", `${title} has keys of the v2 API, and ${why}`, {
      next: `write ${settings} into the cluster file; or add --drop-v2 to restore without these keys`,
    });
  }
  return { keys: v2Keys, outcome: `${amount}, as the backup has them` };
}
