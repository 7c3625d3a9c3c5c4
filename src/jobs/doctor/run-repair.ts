/** One repair that a diagnosis calls for, carried out by the job that exists for it. */
import type { ClusterEvidence } from "../../engine/diagnosis/evidence/cluster-evidence.ts";
import type { Repair } from "../../engine/diagnosis/repair.ts";
import { saveInRecords } from "../../world/open-upkeep.ts";
import { renewCertificates } from "../certs/renew.ts";
import type { Context } from "../connect/context.ts";
import { compact } from "../defrag/compact.ts";
import { defrag } from "../defrag/defrag.ts";
import { recoverSpace, wholeHistory } from "../defrag/recover-space.ts";
import { rebuild } from "../recover/rebuild.ts";
import { recover } from "../recover/recover.ts";
import { isAllWell } from "../recover/recovery-case.ts";
import { removeGone } from "../recover/remove-gone.ts";
import type { RestoreOptions } from "../restore/options.ts";
import { restore } from "../restore/restore.ts";
import { obtainConsent, type NameOptions, type Question } from "../run/consent.ts";
import { inTransfer } from "../run/job.ts";
import type { ChangeOptions, DowntimeOptions } from "../run/options.ts";
import type { Decide } from "../run/prepared.ts";
import { hasEnded, type ChangeResult } from "../run/result.ts";
import { copyBeforeRepair } from "./copy-before-repair.ts";

/** `name` is needed only where writes may be lost. */
export interface RepairOptions
  extends ChangeOptions, NameOptions, DowntimeOptions, Pick<RestoreOptions, "acceptNoAuth"> {
  /** Before the first question, save a snapshot from the best member in this evidence. */
  readonly copyFrom?: ClusterEvidence | undefined;
}

/** @returns the result of the last job, also if that was refused or has failed */
export async function runRepair(caller: Context, repair: Repair, given: RepairOptions = {}): Promise<ChangeResult> {
  const context = { ...caller, decide: caller.decide && decideOn(repair, caller.decide) };
  const options = { ...given, confirm: consentTo(context, repair, given) };
  switch (repair.kind) {
    case "start":
    case "own-data":
    case "promote":
    case "recover":
      return byRecover(context, repair, options);
    // Those of the other members are as old, and so may be due too.
    case "renew":
      return renewCertificates(context, { ...options, clients: "leave" });
    case "rebuild":
      if (repair.job === "recover") return byRecover(context, repair, options);
      return rebuild(context, { ...options, member: repair.member });
    case "remove":
      return removeGone(context, { ...options, gone: repair.members });
    case "restore":
      // The diagnosis has found the data lost. If a cluster serves it by now, only a person can choose the point in time.
      return restore(context, { ...options, unattended: true });
    case "recover-space":
      return recoverSpace(context, { ...options, keep: repair.keepsHistory ? wholeHistory : undefined });
    case "shrink": {
      if (repair.keep === undefined) return defrag(context, options);
      const compacted = await compact(context, { ...options, keep: BigInt(repair.keep) });
      if (!repair.defragments || !hasEnded(compacted)) return compacted;
      const defragmented = await defrag(context, options);
      return hasEnded(defragmented) && defragmented.report === undefined ? compacted : defragmented;
    }
  }
}

/** The job does not know that the repair may lose writes, except for `recover`, which compares the members' data. */
function questionFor(repair: Repair, question: Question): Question {
  if (!repair.mayLoseData || repair.kind === "recover" || question.needsName) return question;
  return { ...question, text: `This may lose writes of ${question.cluster}.`, needsName: true };
}

const decideOn =
  (repair: Repair, decide: Decide): Decide =>
  (prepared) =>
    decide(prepared.kind === "plan" ? { ...prepared, question: questionFor(repair, prepared.question) } : prepared);

/** The copy is taken only once there is a plan to ask about. */
function consentTo(context: Context, repair: Repair, options: RepairOptions): (question: Question) => Promise<true> {
  let copying: Promise<void> | undefined;
  return async (question) => {
    if (!["start", "renew", "remove"].includes(repair.kind)) await (copying ??= saveCopy(context, repair, options));
    await obtainConsent(options, questionFor(repair, question));
    return true;
  };
}

async function saveCopy(context: Context, { finding }: Repair, options: RepairOptions): Promise<void> {
  const { copyFrom: evidence, onEvent } = options;
  if (evidence === undefined) return;
  const copy = await inTransfer(options, (transfer) =>
    context.inConnection((_, world) =>
      copyBeforeRepair(evidence, world.cluster, {
        ...transfer,
        avoid: finding.members,
        save: (stream) => saveInRecords(world, "before-fix", stream),
      }),
    ),
  );
  if (copy !== undefined) onEvent?.(copy);
}

/** After a start or a rebuild, a further trouble needs a diagnosis of its own. @returns the result of the last change */
function byRecover(context: Context, repair: Repair, options: RepairOptions): Promise<ChangeResult> {
  return recover(context, options, (next) =>
    next.diagnosis.case === "healthy" ? isAllWell(next) : !takesEveryCase(repair),
  );
}

/** Data that was denied is read only after its first case, and may be in any state. */
const takesEveryCase = ({ kind }: Repair): boolean => kind === "recover" || kind === "own-data";
