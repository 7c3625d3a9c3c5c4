/** A new member copies the leader's database. A wrong value in it would then have a majority. */
import { equal } from "../../engine/observe/facts.ts";
import { compareHashes } from "../../engine/observe/hashes.ts";
import { endpointsIn } from "../../engine/observe/observation.ts";
import { isVoter } from "../../engine/observe/quorum.ts";
import { refused, type Plan } from "../../engine/plan/plan.ts";
import type { World } from "../../world/world.ts";
import { planOf, type PlanOptions, type Survey } from "./survey/survey.ts";

export interface Planned {
  readonly surveyed: Survey;
  readonly plan: Plan;
}

/** Plans. If that adds a member, the hashes of those that it may copy become a part of the survey. */
export async function planComparing(
  surveyed: Survey,
  options: PlanOptions,
  { cluster, clock }: Pick<World, "cluster" | "clock">,
): Promise<Planned> {
  const plan = planOf(surveyed, options);
  const names = refused(plan) ? [] : sourcesIn(plan);
  const members = endpointsIn(surveyed.spec, surveyed.observation).members.filter(({ name }) => names.includes(name));
  if (members.length < 2) return { surveyed, plan };
  const { ofOthers } = surveyed;
  const isRead = ofOthers !== undefined && equal(namesOf(ofOthers.members), namesOf(members));
  const compared = { ...surveyed, sources: isRead ? ofOthers : await compareHashes({ members }, cluster, clock) };
  return { surveyed: compared, plan: planOf(compared, options) };
}

const namesOf = (members: readonly { readonly name: string }[]): string[] => members.map(({ name }) => name);

/** The voters that serve now, and are still members when the first one is added. */
function sourcesIn({ before, stages }: Plan): string[] {
  const steps = stages.flatMap((stage) => stage.steps);
  const added = steps.findIndex(({ kind }) => kind === "add-member");
  if (added < 0) return [];
  const leaving = steps.slice(0, added).filter(({ kind }) => kind === "remove-member" || kind === "stop-member");
  return Object.entries(before.members)
    .filter(([name, one]) => isVoter(one) && one.serving === "yes" && !leaving.some(({ member }) => member === name))
    .map(([name]) => name);
}
