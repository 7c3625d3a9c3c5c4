/** Whether a spare could join: `quorate plan` for the cluster with it added, and its binaries. */
import type { MemberSpec, Spec } from "../../cluster-file/spec.js";
import { reachableHost } from "../../engine/observe/observation.js";
import type { World } from "../../world/world.js";
import { planOf, survey } from "../run/survey/survey.js";
import { faultOfSpare } from "./admit.js";

export const withSpare = (spec: Spec, spare: MemberSpec): Spec => ({ ...spec, members: [...spec.members, spare] });

/**
 * @param world that of `withSpare`
 * @returns why it could not; undefined when only its ports are left to try
 */
export async function surveySpare(spare: MemberSpec, spec: Spec, world: World): Promise<string | undefined> {
  const surveyed = await survey(withSpare(spec, spare), world);
  const fault = faultOfSpare(spare.name, planOf(surveyed, { clients: "leave" }));
  const host = reachableHost(surveyed.observation, spare.name);
  if (fault === undefined && host !== undefined) await world.release.fetch(surveyed.version, host.arch);
  return fault;
}
