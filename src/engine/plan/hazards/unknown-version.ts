/** A repair writes etcd's files, whose formats are known only up to one minor version. */
import { newestKnownLine } from "../../../base/versions/known-versions.ts";
import { isUnknownVersion } from "../../../base/versions/policy.ts";
import { lineOf } from "../../../base/versions/versions.ts";
import type { HazardContext } from "../hazards.ts";
import { isRepair, type Plan, type Problem } from "../plan.ts";

/** No refusal, since an outage leaves no time to wait for a release. Healing does not go on without a person. */
export function unknownVersionHazards({ goal, request: { version } }: HazardContext, { stages }: Plan): Problem[] {
  if (!isRepair(goal) || stages.length === 0 || !isUnknownVersion(version)) return [];
  const message = `etcd ${lineOf(version)} is newer than ${newestKnownLine}, the newest whose files this quorate knows`;
  return [{ code: "E_VERSION_UNKNOWN", member: undefined, severity: "warn", message, needsPerson: true }];
}
