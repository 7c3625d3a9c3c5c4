/** What is left to do for a member that an earlier drill has removed. Pure. */
import type { Loss } from "../../adapters/records/drill-report.js";
import type { HealAction } from "../heal/decision.js";

/** Names, as they are now. */
export interface Membership {
  /** In the cluster file, after its recorded replacements. */
  readonly desired: readonly string[];
  readonly spares: readonly string[];
  /** In etcd's member list. */
  readonly listed: readonly string[];
}

/** @returns undefined when the operator, or healing, has since taken another way */
export function actionToFinish(
  { member, spare }: Pick<Loss, "member" | "spare">,
  { desired, spares, listed }: Membership,
): HealAction | undefined {
  // The job leaves a member alone that is whole again.
  if (spare === undefined) return desired.includes(member) ? { kind: "rebuild", member } : undefined;
  if (listed.includes(member)) return undefined;
  const isStillMeant = desired.includes(member) ? spares.includes(spare) : desired.includes(spare);
  return isStillMeant ? { kind: "replace", member, spare } : undefined;
}
