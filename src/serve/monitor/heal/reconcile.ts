/** Brings the records and the memory of healing in line with the member list, as after a kill or a takeover. */
import { writeReplacements } from "../../../adapters/records/healing.ts";
import type { Replacement } from "../../../cluster-file/replacements.ts";
import type { Spec } from "../../../cluster-file/spec.ts";
import type { Watched } from "../watched.ts";
import type { Case } from "../../../jobs/heal/case.ts";
import { hasJoined, isUntouched, unfinishedIn } from "../../../jobs/heal/for-unfinished.ts";
import { memberIn, type Sight } from "../../../jobs/heal/sight.ts";
import { dayMs, type HealingMemory, type StoredAction } from "../../../jobs/heal/stored.ts";

/** @returns whether the records have changed, so that the cluster has to be observed again */
export async function reconcile(watched: Watched, known: Case): Promise<boolean> {
  const sight = known.history.at(-1)?.sight;
  const isSettled = sight?.leader !== undefined && !sight.isHeld && known.running === undefined;
  if (!isSettled || known.duty !== "active" || known.policy.mode !== "on") return false;
  tidyMemory(known, sight);
  const { spec } = watched;
  const replacements = spec && replacementsBy(sight, spec, known.memory);
  if (spec === undefined || replacements === undefined) return false;
  await writeReplacements(spec.stateDir, replacements);
  return true;
}

function tidyMemory({ memory, policy, now }: Case, sight: Sight): void {
  const unfinished = unfinishedIn(memory);
  // Each of these is decided anew, if it is still needed.
  const isVoid = (action: StoredAction): boolean =>
    action.endedAt === undefined &&
    (action === unfinished ? isUntouched(action, sight) : action.kind !== "rebuild" && action.kind !== "replace");
  // A replaced host may return after a long time.
  const isNeeded = (action: StoredAction): boolean =>
    action.kind === "replace" ||
    now - (action.endedAt ?? action.at) < Math.max(dayMs, policy.probationMs, policy.pauseMs);
  memory.actions = memory.actions.filter((one) => !isVoid(one) && (one === unfinished || isNeeded(one))).slice(-200);
  for (const action of memory.actions) {
    // After the clock was set back, a pause must not last until it has caught up.
    action.at = Math.min(action.at, now);
    action.endedAt &&= Math.min(action.endedAt, now);
  }
  if (unfinished?.endedAt !== undefined && hasJoined(unfinished, sight)) unfinished.isOvertaken = true;
}

/** @returns undefined when the record is right */
function replacementsBy(sight: Sight, spec: Spec, memory: HealingMemory): readonly Replacement[] | undefined {
  const { replacements = [] } = spec;
  const last = replacements.at(-1);
  const voters = sight.members.filter(({ seat }) => seat === "voter");
  if (last !== undefined && memberIn(sight, last.spare.name)?.seat === "unlisted") {
    const isNotBegun = voters.length >= spec.members.length;
    const action = memory.actions.at(-1);
    const isGivenUp = action?.kind === "remove-learner" && action.member === last.spare.name;
    if (isNotBegun || isGivenUp) return replacements.slice(0, -1);
  }
  // A `quorate serve` with other records has made it.
  const spare = spec.heal?.spares.find(({ client }) => voters.some(({ url }) => url === client.url));
  const [gone, another] = sight.members.filter(({ seat }) => seat === "unlisted");
  if (spare === undefined || gone === undefined || another !== undefined) return undefined;
  return [...replacements, { member: gone.name, spare, at: new Date().toISOString() }];
}
