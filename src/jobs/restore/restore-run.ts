/** The phases of `restore` that need the members' hosts. They share the restore that the first plan has chosen. */
import { QuorateError } from "../../base/errors/errors.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { wasFound } from "../../cluster-file/target.ts";
import { continuation, ofThrown } from "../../engine/apply/rest-of-repair.ts";
import { describeLoss } from "../../engine/copies/reverting.ts";
import { lossOfRestore } from "../../engine/recovery/loss-phrase.ts";
import type { PreparedRestore } from "../../engine/plan/restoration.ts";
import { recordRestored } from "../../world/cluster-id.ts";
import type { HostSite } from "../../world/upkeep-world.ts";
import type { World } from "../../world/world.ts";
import type { Context } from "../connect/context.ts";
import { applyPlan } from "../run/apply-plan.ts";
import type { Change } from "../run/change.ts";
import type { Planned } from "../run/compare-before-adding.ts";
import { needsFence } from "../run/fence.ts";
import { inPhase, inSurvey, inTransfer } from "../run/job.ts";
import { planningOf } from "../run/options.ts";
import { hasEnded, type ChangeResult } from "../run/result.ts";
import { shareRecords } from "../run/share-records.ts";
import { settledPlanFrom } from "../run/settled-plan.ts";
import { survey, type Survey } from "../run/survey/survey.ts";
import { demandSameDefinitions } from "./keep-definitions.ts";
import type { LostNodes } from "./lost-nodes.ts";
import type { RestoreChoices, RestoreOptions, RestoreResult } from "./options.ts";
import { demandSameUsers } from "./present-auth.ts";
import type { RestoreSource } from "./restore-source.ts";
import { sourceOf } from "./source.ts";
import { continuesBehindFence, restoreSurveyor } from "./survey-restore.ts";
import { planUndo } from "./undo.ts";

type RunOptions = RestoreOptions & Pick<RestoreChoices, "folder" | "isRehearsal">;

const isReal = ({ dryRun, isRehearsal }: RunOptions): boolean => dryRun !== true && isRehearsal !== true;

/** Adds the source of the data, whose transfer is reported. */
function choicesOf(context: Context, world: World, options: RunOptions): RestoreChoices {
  const named = sourceOf(world, context, options);
  const source: RestoreSource = {
    ...named,
    fetch: (folder, _, present) => inTransfer(options, (transfer) => named.fetch(folder, transfer, present)),
  };
  const { unattended = options.confirm === undefined } = options;
  return { ...options, source, defersTrial: isReal(options), unattended: unattended && isReal(options) };
}

export interface PlannedRestore {
  readonly change: Change;
  readonly planned: Planned;
  /** Call this with the result of the change. After a success, it completes the records. */
  conclude(result: ChangeResult): Promise<RestoreResult>;
}

/**
 * Fetches the snapshot and makes the new data, or continues the unfinished restore, and plans the change.
 * @param nodes only for a cluster of kubeadm
 * @returns `needsFence` if it continues a restore whose members this world cannot reach
 */
export async function planRestore(
  context: Context,
  site: HostSite,
  options: RunOptions,
  nodes: LostNodes | undefined,
): Promise<PlannedRestore | typeof needsFence> {
  const { spec } = site;
  const world = nodes?.equip(site.world) ?? site.world;
  const choices = choicesOf(context, world, options);
  const planning = { ...planningOf(spec, options), goal: "restored" } as const;
  const first = await inSurvey(options, spec, () => survey(spec, world, planning.goal));
  if (continuesBehindFence(first, choices)) return needsFence;
  let chosen: PreparedRestore | undefined;
  const surveyor = restoreSurveyor(
    world,
    choices,
    (prepared) => {
      chosen = prepared;
      options.onEvent?.({ type: "restore-chosen", spec, restore: prepared });
    },
    () => survey(spec, world, planning.goal),
  );
  const closer = (surveyed: Survey): Promise<Survey> =>
    inPhase(options, "prepare", () => surveyor.closer(surveyed).then((found) => nodes?.closer(found, world) ?? found));
  const planned = await settledPlanFrom(first, { spec, world }, planning, closer);
  const change: Change = {
    spec,
    world,
    planning,
    closer,
    question: questionOf(spec, chosen),
    loses: chosen && lossOfRestore(chosen),
    async apply(applying) {
      if (chosen !== undefined) await demandSameDefinitions(first, world, chosen);
      await demandSameUsers(first, world, chosen?.servedAuthRevision);
      return applyPlan({ ...applying, planUndo: () => planUndo(spec, world) });
    },
  };
  async function conclude(result: ChangeResult): Promise<RestoreResult> {
    const record = chosen?.record;
    if (hasEnded(result) && isReal(options)) {
      try {
        if (wasFound(spec) && record !== undefined && record.replaces !== "no")
          await recordRestored(record.clusterId, { clusterId: record.replaces }, context.options.env);
        await surveyor.conclude().then(() => nodes?.conclude());
        await shareRecords({ spec, world }, context.command);
      } catch (error) {
        throw error instanceof QuorateError ? ofThrown(spec, continuation(spec), error) : error;
      }
    }
    const isUnfinished = result.outcome === "failed" && result.undone !== true;
    return { ...result, record, undoable: isUnfinished && (await planUndo(spec, world)) !== undefined };
  }
  return { change, planned, conclude };
}

/** A long plan stands between the first mention of the source and the question. */
function questionOf({ name, workload }: Spec, chosen: PreparedRestore | undefined): string {
  // Most StatefulSets are called etcd, so the name alone would not say which one it is.
  const subject = workload?.title ?? `cluster "${name}"`;
  const question = `Replace the data of ${subject}?`;
  if (chosen === undefined) return question;
  const { record, reverting, isInPlace } = chosen;
  if (isInPlace === true)
    return `The data of ${record.source} is in place, and stays.\nFinish the restore of ${subject}?`;
  const opens = chosen.auth === "off-accepted" ? " It switches authentication off." : "";
  return `This restores ${record.source}, and loses ${describeLoss(reverting)}.${opens}\n${question}`;
}
