/** The tasks of `quorate backup`: a backup with its proof and retention, a proof alone, or the copies that are due. */
import { QuorateError } from "../../../base/errors/errors.ts";
import { sha256Of } from "../../../base/files/digest.ts";
import { hasRetention, type BackupSpec } from "../../../cluster-file/backup-spec.ts";
import { controlPlaneFailure } from "../../../data/backup/control-plane-part.ts";
import { errorOf } from "../../../data/backup/failure.ts";
import { scheduleOf } from "../../../data/backup/schedule.ts";
import type { BackupState } from "../../../data/backup/state.ts";
import { backup as takeBackup } from "../../../jobs/backup/backup.ts";
import type { Round } from "../../../jobs/backup/options.ts";
import { backupIfStillDue, copyIfDue, dueState } from "../../../jobs/backup/schedule.ts";
import { verify } from "../../../jobs/backup/verify.ts";
import type { Context } from "../../../jobs/connect/context.ts";
import type { JobOptions } from "../../../jobs/run/job.ts";
import { contextIn } from "../../../jobs/watch/open-cluster.ts";
import { tidiedTexts } from "../../../render/backup-policy-text.ts";
import { backupWarnings, unknownKeyWarning } from "../../../render/backup-text.ts";
import { elapsed } from "../../../render/duration.ts";
import { backupSettings } from "../observe/backups.ts";
import type { PlanView, StepView } from "../state.ts";
import { journalled } from "./journalled.ts";
import type { Task } from "./task.ts";
import { deviationText } from "../../../data/backup/policy.ts";

type StageOf = (member: string, settings: BackupSpec) => { title: string; steps: StepView[] };
type Due = (state: BackupState) => boolean;

function taskOf(
  job: (context: Context, options: JobOptions) => Promise<Round>,
  isDue?: Due,
  stageOf: StageOf = backupStage,
): Task {
  const plan: Task["plan"] = async ({ connection, world }) => {
    // A timer or an operator may have done it since the vaults were last read.
    const isDone = isDue !== undefined && !isDue(await dueState(world));
    const settings = await backupSettings(connection, world);
    const view = planOf(stageOf(connection.name, settings));
    return {
      plan: isDone ? { ...view, stages: [], summary: "Nothing to do: it is not due." } : view,
      digest: sha256Of(JSON.stringify(settings)),
    };
  };
  return {
    plan,
    async run(cluster, context, admit) {
      if (!admit(await plan(cluster))) return undefined;
      return journalled(cluster, context, async (note) => {
        const onEvent: JobOptions["onEvent"] = (event) => {
          if (event.type === "backup-failed") for (const line of linesOf(event.done)) note(line);
        };
        const done = await job(contextIn(cluster, { ...context, text: context.file }), {
          signal: context.signal,
          onEvent,
        });
        for (const line of linesOf(done)) note(line);
        return failureOf(done);
      });
    },
  };
}

function failureOf({ problems: [problem], taken }: Round): QuorateError | undefined {
  if (problem !== undefined || taken === undefined) return problem && errorOf(problem);
  const { name, manifest } = taken.backup;
  if (manifest.stale !== undefined) return new QuorateError("E_SNAPSHOT", `${name} is a stale copy: ${manifest.stale}`);
  if (taken.deviation !== undefined) return new QuorateError("E_BACKUP_POLICY", deviationText(taken.deviation));
  const missing = manifest.controlPlaneMissing;
  return missing === undefined ? undefined : controlPlaneFailure(name, missing);
}

export const backup = taskOf(takeBackup);
export const provenBackup = taskOf((context, options) => takeBackup(context, { ...options, verify: true }));
export const dueBackup = taskOf(backupIfStillDue, ({ due }) => due === "backup");
export const dueCopies = taskOf(copyIfDue, ({ lacking = [] }) => lacking.length > 0, copyStage);
export const dueProof = taskOf(
  async (context, options) => {
    const connection = await context.readConnection();
    if (scheduleOf(connection.backup) !== undefined) return takeBackup(context, { ...options, ifDue: true });
    const { verified } = await verify(context, { ...options, recent: true });
    return { verified, problems: verified.problems };
  },
  ({ due }) => due === "proof",
);

const stepOf = (member: string, title: string): StepView => ({
  member,
  title,
  sign: "+",
  risk: "none",
  removes: [],
  diffs: [],
});

function copyStage(member: string, { to }: BackupSpec): ReturnType<StageOf> {
  return { title: "copy backups", steps: to.map(({ url }) => stepOf(member, `copy the backups that ${url} lacks`)) };
}

function backupStage(member: string, settings: BackupSpec): ReturnType<StageOf> {
  const { to, verify } = settings;
  const step = (title: string): StepView => stepOf(member, title);
  const steps = to.map(({ url }) => step(`save a snapshot to ${url}`));
  if (verify) steps.push(step("restore it into a throw-away etcd on this machine"));
  if (hasRetention(settings))
    steps.push({ ...step("remove the backups that no rule of backup.keep keeps"), sign: "-", risk: "data" });
  return { title: "take a backup", steps };
}

function planOf(stage: ReturnType<StageOf>): PlanView {
  const quorum = "the quorum is not affected";
  const stages = [{ ...stage, quorum }];
  return { summary: "The cluster is only read.", refused: false, quorum, stages, problems: [] };
}

const linesOf = ({ taken, verified, copied, pruned, problems }: Round): string[] =>
  [
    taken?.backup.copies.map(({ vault }) => `saved ${taken.backup.name} to ${vault.url}`),
    taken && backupWarnings(taken.backup, taken.passedOver ?? []),
    taken?.unknownKeys?.map((unknown) => unknownKeyWarning(unknown, true)),
    verified?.proven.map(
      ({ vault, rtoMs }) => `restore-tested: ${verified.name} of ${vault} restores in ${elapsed(rtoMs)}`,
    ),
    tidiedTexts(copied, pruned?.decisions),
    problems.map(({ vault, code, message }) => `${vault}: ${code}: ${message}`),
  ].flatMap((lines) => lines ?? []);
