/** The tasks of `quorate backup`: a backup with its proof and retention, or a proof alone. */
import { readCatalogue } from "../../../data/backup/catalogue.js";
import { chooseBackup } from "../../../data/backup/choose.js";
import { errorOf } from "../../../data/backup/failure.js";
import type { Transfer } from "../../../data/backup/fetch.js";
import { backupOf, type BackupSpec } from "../../../cluster-file/backup-spec.js";
import type { Spec } from "../../../cluster-file/spec.js";
import { sha256Of } from "../../../base/files/digest.js";
import { backupWarnings } from "../../../render/backup-text.js";
import { elapsed } from "../../../render/duration.js";
import { backupRound, type Round } from "../../../use-cases/backup/backup-round.js";
import { backupState } from "../../../use-cases/backup/backup-state.js";
import { verifyBackup } from "../../../use-cases/backup/verify-backup.js";
import type { World } from "../../../world/world.js";
import type { PlanView, StepView } from "../state.js";
import { journalled } from "./journalled.js";
import type { Task } from "./task.js";

const taskOf =
  (round: (spec: Spec, world: World, transfer: Transfer) => Promise<Round>, onlyIfDue?: "backup" | "proof"): Task =>
  async (spec, world) => {
    // A timer or an operator may have done it since the vaults were last read.
    const isDone = onlyIfDue !== undefined && (await backupState(world, { recent: true })).due !== onlyIfDue;
    const plan = planOf(spec.name, backupOf(spec));
    return {
      plan: isDone ? { ...plan, stages: [], summary: "Nothing to do: it is not due." } : plan,
      digest: sha256Of(JSON.stringify(backupOf(spec))),
      start: (context) =>
        journalled(spec, world, context, async (note) => {
          const done = await round(spec, world, { signal: context.signal });
          for (const line of linesOf(done)) note(line);
          return done.problems[0] && errorOf(done.problems[0]);
        }),
    };
  };

export const backup = taskOf(backupRound);
export const dueBackup = taskOf(backupRound, "backup");
export const dueProof = taskOf(async (spec, world, transfer) => {
  if (spec.backup?.everyMs !== undefined) return backupRound(spec, world, { ...transfer, ifDue: true });
  const latest = chooseBackup(await readCatalogue(await world.backups(), { recent: true }), "latest");
  const verified = await verifyBackup(world, latest, transfer);
  return { verified, problems: verified.problems };
}, "proof");

function planOf(member: string, { to, verify, keep }: BackupSpec): PlanView {
  const step = (title: string): StepView => ({ member, title, sign: "+", risk: "none", removes: [], diffs: [] });
  const steps = to.map(({ url }) => step(`save a snapshot to ${url}`));
  if (verify) steps.push(step("restore it into a throw-away etcd on this machine"));
  if (keep) steps.push({ ...step("remove the backups that no rule of backup.keep keeps"), sign: "-", risk: "data" });
  const quorum = "the quorum is not affected";
  const stages = [{ title: "take a backup", quorum, steps }];
  return { summary: "The cluster is only read.", refused: false, quorum, stages, problems: [] };
}

const linesOf = ({ taken, verified, pruned, problems }: Round): string[] =>
  [
    taken?.backup.copies.map(({ vault }) => `saved ${taken.backup.name} to ${vault.url}`),
    taken && backupWarnings(taken.backup, taken.passedOver ?? []),
    verified?.proven.map(({ vault, rtoMs }) => `proven: ${verified.name} of ${vault} restores in ${elapsed(rtoMs)}`),
    pruned?.decisions.flatMap((one) =>
      one.keptFor.length > 0 ? [] : `removed ${one.kind} ${one.name} from ${one.vault}`,
    ),
    problems.map(({ vault, code, message }) => `${vault}: ${code}: ${message}`),
  ].flatMap((lines) => lines ?? []);
