/** A repair writes etcd's files, whose formats are known only up to one minor version. */
import { newestKnownLine } from "../../../base/versions/known-versions.js";
import { isUnknownVersion } from "../../../base/versions/policy.js";
import { lineOf } from "../../../base/versions/versions.js";
import type { HazardContext } from "../hazards.js";
import { isRepair, type Plan, type Problem } from "../plan.js";

/** No refusal, since an outage leaves no time to wait for a release. Healing does not go on without a person. */
export function unknownVersionHazards({ goal, request: { version } }: HazardContext, { stages }: Plan): Problem[] {
  if (!isRepair(goal) || stages.length === 0 || !isUnknownVersion(version)) return [];
  const message = `etcd ${lineOf(version)} is newer than ${newestKnownLine}, the newest whose files this quorate knows`;
  return [{ code: "E_VERSION_UNKNOWN", member: undefined, severity: "warn", message, needsPerson: true }];
}
