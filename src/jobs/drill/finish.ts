/** Ends what the last drill has left, if it was killed or its repair has failed. */
import type { DrillReport, Loss } from "../../adapters/records/drill-report.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { again, byHand } from "../../base/errors/advice.ts";
import { runName } from "../../engine/apply/apply.ts";
import { holderOf, takeLock } from "../../engine/apply/lock.ts";
import { firstOf } from "../../engine/plan/rules/reliable-members.ts";
import type { HostSite } from "../../world/upkeep-world.ts";
import type { Context } from "../connect/context.ts";
import type { HealAction } from "../heal/decision.ts";
import type { ChangeOptions } from "../run/options.ts";
import type { ChangeResult } from "../run/result.ts";
import { recordDrill } from "./apply-drill.ts";
import { removeDrillKeys } from "./load.ts";
import { listedMembers, repairLoss, type Listed } from "./repair-loss.ts";
import { finishedReport, isUnfinished } from "./report.ts";
import { untilHealthy } from "./until-healthy.ts";

export interface Finished extends ChangeResult {
  readonly drill: DrillReport;
}

/**
 * @returns the result of a repair that had to be finished. Without one, a new drill may follow
 * @throws QuorateError E_LOCKED while that drill still runs
 */
export async function finishLast(
  context: Context,
  site: HostSite,
  options: ChangeOptions,
): Promise<Finished | undefined> {
  const { world } = site;
  const [last] = await world.ledger.drills();
  if (last === undefined || last.fault === "transfer-leadership") return undefined;
  const { member, openLoss: loss } = last;
  if (loss === undefined && !isUnfinished(last)) return undefined;
  const listed = loss && (await listedMembers(site));
  const isRemoved = loss !== undefined && listed !== undefined && !listed.has(loss.memberId);
  await tidyUp(context, site, member, isRemoved ? "cancel-undo" : "undo-now");
  if (isRemoved) return finishRepair(context, site, { last, loss, listed }, options);
  options.onEvent?.({ type: "finishing-drill", text: `The last drill did not end; waiting until ${member} serves.` });
  const isBack = await untilHealthy(site, options.signal);
  if (isBack && loss !== undefined) await recordDrill(world.ledger, { ...last, openLoss: undefined });
  return undefined;
}

/** A drill that still runs has the lock of every host, so one of them is enough. */
async function tidyUp(
  { command }: Context,
  { spec, world }: HostSite,
  member: string,
  how: "undo-now" | "cancel-undo",
): Promise<void> {
  const isKnown = spec.members.some(({ name }) => name === member);
  const host = world.host(isKnown ? member : firstOf(spec));
  const now = world.clock.now();
  const lock = await takeLock([host], holderOf(command, runName(now), now, spec));
  try {
    if (isKnown) await host.act([{ do: how }]);
    const urls = spec.members.flatMap(({ name, client }) => (name === member ? [] : client.url));
    await removeDrillKeys(world.cluster, urls);
  } catch (error) {
    // No fault has begun in a place that cannot have one.
    if (!(error instanceof QuorateError) || error.code !== "E_DRILL_PLACE") throw error;
  } finally {
    await lock.release();
  }
}

interface Removal {
  readonly last: DrillReport;
  readonly loss: Loss;
  readonly listed: Listed;
}

async function finishRepair(
  context: Context,
  site: HostSite,
  { last, loss, listed }: Removal,
  options: ChangeOptions,
): Promise<Finished | undefined> {
  const { spec, world } = site;
  const action = actionToFinish(loss, {
    desired: spec.members.map(({ name }) => name),
    spares: spec.heal?.spares.map(({ name }) => name) ?? [],
    listed: [...listed.values()],
  });
  if (action === undefined) {
    await recordDrill(world.ledger, { ...last, openLoss: undefined });
    return undefined;
  }
  const text = `The last drill has removed ${loss.member}. This run finishes its repair, and starts no new drill.`;
  options.onEvent?.({ type: "finishing-drill", text });
  const healed = await repairLoss(context, site, { ...options, loss, action });
  if (healed.outcome !== "repaired" || healed.result === undefined)
    throw new QuorateError("E_DRILL", `the repair is not finished: ${healed.text}`, {
      remedies: [byHand`resolve the cause`, again],
    });
  const drill = finishedReport(last, healed);
  await recordDrill(world.ledger, drill);
  return { ...healed.result, drill };
}

/** Names, as they are now. */
interface Membership {
  /** In the cluster file, after its recorded replacements. */
  readonly desired: readonly string[];
  readonly spares: readonly string[];
  /** In etcd's member list. */
  readonly listed: readonly string[];
}

/**
 * What is left to do for a member that an earlier drill has removed.
 * @returns undefined when the operator, or healing, has since taken another way
 */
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
