import { QuorateError } from "../../base/errors/errors.js";
import { inWorkFolder } from "../../base/files/work-folder.js";
import type { Spec } from "../../cluster-file/spec.js";
import { wasFound } from "../../cluster-file/target.js";
import { continuation, ofThrown } from "../../engine/apply/rest-of-repair.js";
import { describeLoss } from "../../engine/copies/reverting.js";
import type { RestoreRecord } from "../../engine/observe/restore-record.js";
import type { PreparedRestore } from "../../engine/plan/restoration.js";
import { platformOfCluster } from "../../platforms/of-cluster.js";
import { applyPlan } from "../run/apply-plan.js";
import { settledPlanFrom } from "../run/settled-plan.js";
import { survey, type Survey } from "../run/survey/survey.js";
import { demandSameDefinitions } from "./keep-definitions.js";
import type { RestoreChoices } from "./prepare-restore.js";
import type { RestoreSource } from "./restore-source.js";
import { continuesBehindFence, restoreSurveyor } from "./survey-restore.js";
import { recordRestored } from "../../world/cluster-id.js";
import type { World } from "../../world/world.js";
import { changeAndCheck, type Change } from "../run/change.js";
import { behindFenceIfAsked } from "../run/fence.js";
import { planningOf, type Allowances, type ChangeOptions } from "../run/options.js";
import type { Fenced } from "../run/prepared.js";
import { hasEnded, type ChangeResult } from "../run/result.js";
import type { Context } from "../connect/context.js";
import { inPhase, inSurvey, inTransfer } from "../run/job.js";
import { inheritRecords } from "./inherit-records.js";
import type { LostNodes } from "./lost-nodes.js";
import { sourceOf, type SourceChoice } from "./source.js";
import { planUndo } from "./undo.js";
import { withoutGone } from "./without-gone.js";

export interface RestoreOptions
  extends
    ChangeOptions,
    SourceChoice,
    Pick<Allowances, "moveAside">,
    Omit<RestoreChoices, "source" | "folder" | "isRehearsal" | "onTrial" | "defersTrial"> {
  /** Without a cluster file: the names of members whose hosts will not return. The restored cluster lacks them. */
  readonly gone?: readonly string[] | undefined;
}

export interface RestoreResult extends ChangeResult {
  /** What is restored, and the cluster ID and revision that result. */
  readonly record: RestoreRecord | undefined;
  /** The run has failed, and `undoRestore` can return to the old data. */
  readonly undoable: boolean;
}

/** Replace the cluster by one with the data of a backup, or continue doing so. The old data is kept on the hosts. */
export async function restore(
  context: Context,
  options: RestoreOptions & Pick<RestoreChoices, "isRehearsal"> = {},
): Promise<RestoreResult> {
  // Without types, nothing else keeps a request for some keys from replacing all of them.
  if ("prefix" in options && options.prefix !== undefined)
    throw new QuorateError("E_USAGE", "`restore` replaces all keys, so it takes no prefix", {
      next: "use `restoreKeys`",
    });
  if ("namespace" in options && options.namespace !== undefined)
    throw new QuorateError("E_USAGE", "`restore` replaces all keys, so it takes no namespace", {
      next: "use `restoreNamespace`",
    });
  if (("beforeDeletion" in options && options.beforeDeletion === true) || ("deletions" in options && options.deletions))
    throw new QuorateError("E_USAGE", "`restore` replaces all keys, so it undoes no deletion", {
      next: "to undo a deletion, call the method `restoreKeys` or `restoreNamespace`",
    });
  const { anew, isRehearsal, backup, snapshot, revision, time } = options;
  if (
    options.continue === true &&
    (anew === true || isRehearsal === true || (backup ?? snapshot ?? revision ?? time) !== undefined)
  )
    throw new QuorateError("E_USAGE", "--continue begins no restore, so it takes no source, --anew or --rehearse", {
      next: "give only --continue to finish the last restore, or leave it out to begin one",
    });
  if (context.options.vaults?.from !== undefined) await inheritRecords(context, options);
  if (
    options.fence === true &&
    platformOfCluster(await context.readSpec()).hasControlPlane !== true &&
    wasFound(await context.readSpec())
  )
    throw new QuorateError(
      "E_USAGE",
      "members in containers or their owner's units have no fence, since their settings are not changed",
      {
        next: "leave out --fence",
      },
    );
  const hasNodes = platformOfCluster(await context.readSpec()).hasControlPlane === true;
  const nodes = hasNodes ? await (await import("./lost-nodes.js")).lostNodes(context, options) : undefined;
  const ofRest = await withoutGone(context, options.gone ?? []);
  return behindFenceIfAsked<RestoreResult>((isAsked) => {
    const fence = isAsked || options.fence;
    return inWorkFolder((folder) =>
      ofRest.inWorld({ check: true, behindFence: fence === true }, (spec, world) =>
        restoreIn(ofRest, spec, nodes?.equip(world) ?? world, { ...options, fence, folder }, nodes),
      ),
    );
  });
}

type OptionsInFolder = RestoreOptions & Pick<RestoreChoices, "folder" | "isRehearsal">;

async function restoreIn(
  context: Context,
  spec: Spec,
  world: World,
  options: OptionsInFolder,
  nodes: LostNodes | undefined,
): Promise<RestoreResult | Fenced> {
  if (platformOfCluster(spec).hasControlPlane === true && options.fence === true)
    throw new QuorateError(
      "E_USAGE",
      "a cluster of kubeadm has no fence: its API servers are stopped until the check",
      {
        next: "leave out --fence",
      },
    );
  let chosen: PreparedRestore | undefined;
  const named = sourceOf(world, context, options);
  const source: RestoreSource = {
    ...named,
    fetch: (folder, _, present) => inTransfer(options, (transfer) => named.fetch(folder, transfer, present)),
  };
  const isReal = options.dryRun !== true && options.isRehearsal !== true;
  const { unattended = options.confirm === undefined } = options;
  const choices = { ...options, source, defersTrial: isReal, unattended: unattended && isReal };
  const planning = { ...planningOf(spec, options), goal: "restored" } as const;
  const first = await inSurvey(options, spec, () => survey(spec, world, planning.goal));
  if (continuesBehindFence(first, choices)) return { kind: "fenced" };
  const surveyor = restoreSurveyor(world, choices, (prepared) => {
    chosen = prepared;
    options.onEvent?.({ type: "restore-chosen", spec, restore: prepared });
  });
  const closer = (surveyed: Survey): Promise<Survey> =>
    inPhase(options, "prepare", () => surveyor.closer(surveyed).then((found) => nodes?.closer(found, world) ?? found));
  const planned = await settledPlanFrom(first, { spec, world }, planning, closer);
  const change: Change = {
    spec,
    world,
    planning,
    closer,
    question: questionOf(spec, chosen),
    async apply(applying) {
      if (chosen !== undefined) await demandSameDefinitions(first, world, chosen);
      return applyPlan({ ...applying, planUndo: () => planUndo(spec, world) });
    },
  };
  const result = await changeAndCheck(context, change, options, planned);
  const record = chosen?.record;
  if (hasEnded(result) && isReal) {
    try {
      if (wasFound(spec) && record !== undefined && record.replaces !== "no")
        await recordRestored(record.clusterId, { clusterId: record.replaces }, context.options.env);
      await surveyor.conclude().then(() => nodes?.conclude());
    } catch (error) {
      throw error instanceof QuorateError ? ofThrown(spec, continuation(spec), error) : error;
    }
  }
  const isUnfinished = result.outcome === "failed" && result.undone !== true;
  return { ...result, record, undoable: isUnfinished && (await planUndo(spec, world)) !== undefined };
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
