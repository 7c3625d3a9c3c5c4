/** Makes the plan of the repair that doctor is about to advise, with the job itself. It changes nothing, and takes no lock. */
import { catalogue } from "../../base/errors/catalogue.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { readCatalogue } from "../../data/backup/catalogue.ts";
import { asFailure } from "../../data/backup/failure.ts";
import { diagnose } from "../../engine/diagnosis/diagnose.ts";
import { hasRepairs } from "../../engine/diagnosis/evidence/access.ts";
import type { ClusterEvidence } from "../../engine/diagnosis/evidence/cluster-evidence.ts";
import { adviceIfGone, dependsOnUnreadFiles, hasRemains } from "../../engine/diagnosis/members/advised-repair.ts";
import { triageOf } from "../../engine/diagnosis/members/wreck-in-evidence.ts";
import { needsHosts, repairFor, type Repair } from "../../engine/diagnosis/repair.ts";
import type { Wreck } from "../../engine/triage/wreck.ts";
import type { ChangeOptions } from "../run/options.ts";
import type { ChangeResult } from "../run/result.ts";
import type { Context } from "../connect/context.ts";
import type { JobEvent } from "../events.ts";
import { restore } from "../restore/restore.ts";
import { recover } from "../recover/recover.ts";
import { runRepair } from "./run-repair.ts";
import { awaitedVotersIn } from "../../engine/plan/hazards/recovery.ts";

type Options = Pick<ChangeOptions, "signal">;
type Planned = Pick<ClusterEvidence, "surveyed" | "refusal">;

/** A plan reads every stopped member's database, or a whole backup. Beyond this size, the answer does not wait for that. */
const mostBytes = 2 ** 30;

/** The size of the snapshot that a restore would take. unknown: the backups were not read, or cannot be. */
type NewestBackup = number | "none" | "unknown";

/** Adds the survey of the members' files, where the choice of the repair depends on what the examination has not read. */
export async function withFilesRead(
  context: Context,
  evidence: ClusterEvidence,
  options: Options,
): Promise<ClusterEvidence> {
  const backup = hasRemains(evidence) ? await backupToRestore(context, evidence) : "unknown";
  return needsSurvey(evidence, backup) ? { ...evidence, ...(await surveyOf(context, options)) } : evidence;
}

/** Adds what the plan of the repair shows: the members' states by all their files, and the reason of a refusal. */
export async function withPlan(
  context: Context,
  evidence: ClusterEvidence,
  options: Options,
): Promise<ClusterEvidence> {
  if (needsUnreadLocation(evidence)) return evidence;
  const backup = await backupToRestore(context, evidence);
  const repair = isLeftWithRemains(evidence, backup) ? undefined : advisedIn(evidence);
  if (bytesToRead(repair, evidence, backup) > mostBytes) {
    const why = "the data is large, so the plan of the repair was not made; its command shows it before it asks";
    return { ...evidence, sources: [...evidence.sources, { kind: "data", state: "skipped", why }] };
  }
  if (evidence.unfinished?.recovery !== undefined && hasRepairs(evidence.access))
    return { ...evidence, awaitedVoters: await votersAwaitedBy(context, options) };
  let planned: Planned = {};
  if (repair !== undefined) planned = await planOf(context, repair, options);
  else if (needsSurvey(evidence, backup)) planned = await surveyOf(context, options);
  const read = planned.surveyed === undefined ? evidence : { ...evidence, surveyed: planned.surveyed };
  const next = advisedIn(read);
  if (next === undefined) return { ...read, refusal: await refusalIfGone(context, read, options) };
  return { ...read, refusal: (next.kind === repair?.kind ? planned : await planOf(context, next, options)).refusal };
}

/** A restore is due, and its plan would wait for a location that has failed already, or read the wrong ones. */
function needsUnreadLocation(evidence: ClusterEvidence): boolean {
  const hasFailed = evidence.sources.some(({ kind, state }) => kind === "backups" && state === "failed");
  const isDue = triageOf(evidence).kind === "restore" || adviceIfGone(evidence)?.kind === "restore";
  return isDue && (hasFailed || evidence.lastBackup?.isElsewhere === true);
}

/** Only the survey can tell what a damaged database still holds. That matters when there is no backup at all. */
const isLeftWithRemains = (evidence: ClusterEvidence, backup: NewestBackup): boolean =>
  backup === "none" && hasRemains(evidence);

const needsSurvey = (evidence: ClusterEvidence, backup: NewestBackup): boolean =>
  hasRepairs(evidence.access) && (dependsOnUnreadFiles(evidence) || isLeftWithRemains(evidence, backup));

async function surveyOf(context: Context, options: Options): Promise<Planned> {
  const result = await recover(observing(context), { ...options, dryRun: true }).catch(asFailure);
  return result instanceof QuorateError ? {} : { surveyed: result.diagnosis.wreck };
}

/** The record of a recovery does not say which hosts were gone, so `--gone` has to be given again. */
async function votersAwaitedBy(context: Context, options: Options): Promise<string[]> {
  const result = await recover(observing(context), { ...options, dryRun: true }).catch(asFailure);
  return result instanceof QuorateError ? [] : awaitedVotersIn(result.plan);
}

/** @returns the size of the largest database that the plan would read */
function bytesToRead(repair: Repair | undefined, { members }: ClusterEvidence, backup: NewestBackup): number {
  if (repair !== undefined && !needsHosts(repair)) return 0;
  return Math.max(typeof backup === "number" ? backup : 0, ...members.map(({ data }) => data?.databaseBytes ?? 0));
}

/** The locations may be remote, so they are read only when a restore is due and the examination has found no backup. */
async function backupToRestore(context: Context, evidence: ClusterEvidence): Promise<NewestBackup> {
  if (!hasRepairs(evidence.access) || triageOf(evidence).kind !== "restore") return "unknown";
  if (evidence.lastBackup?.bytes !== undefined) return evidence.lastBackup.bytes;
  const found = await context
    .inApi(async (_, world) => readCatalogue(await world.backups(), { recent: true }))
    .catch(asFailure);
  if (found instanceof QuorateError) return "unknown";
  if (found.unreachable.length === 0 && found.highest === undefined) return "none";
  return (found.backups[0] ?? found.others?.backups[0])?.manifest.parts.snapshot.plainSize ?? "unknown";
}

/** A renewal may ask for the CA's passphrase, and a job may get credentials that an examination does not issue. */
function advisedIn(evidence: ClusterEvidence): Repair | undefined {
  const diagnosis = diagnose(evidence);
  const repair = repairFor(diagnosis, evidence);
  // An unfinished run is continued, whatever the members' states are.
  const isOpen = diagnosis.obstacles.length === 0 && evidence.unfinished === undefined;
  return repair.kind !== "none" && repair.kind !== "renew" && isOpen ? repair : undefined;
}

async function planOf(context: Context, repair: Repair, options: Options): Promise<Planned> {
  let surveyed: Wreck | undefined;
  function onEvent(event: JobEvent): void {
    if (event.type === "diagnosed") surveyed = event.recovery.diagnosis.wreck;
  }
  const planning = { ...options, onEvent, dryRun: true, acceptDowntime: true };
  const result = await runRepair(observing(context), repair, planning).catch(asFailure);
  return { surveyed, refusal: refusalIn(result, repair.kind, options) };
}

/** Plans the command that is advised in case that hosts are gone. Its survey rests on that, and so is no evidence. */
async function refusalIfGone(
  context: Context,
  evidence: ClusterEvidence,
  options: Options,
): Promise<Planned["refusal"]> {
  const advised = adviceIfGone(evidence);
  if (advised === undefined) return undefined;
  if (advised.kind !== "recover" && (evidence.lastBackup?.bytes ?? 0) > mostBytes) return undefined;
  const job = advised.kind === "recover" ? recover : restore;
  const result = await job(observing(context), { ...options, gone: advised.gone, dryRun: true }).catch(asFailure);
  const refusal = refusalIn(result, advised.kind, options);
  return refusal && { ...refusal, isIfGone: true };
}

/** A dry run has waited as long as the command will for a refusal that may pass, so such a one counts too. */
function refusalIn(result: ChangeResult | QuorateError, repair: string, { signal }: Options): Planned["refusal"] {
  const obstacle =
    result instanceof QuorateError ? result : result.problems.find(({ severity }) => severity === "refuse");
  if (obstacle === undefined || signal?.aborted === true) return undefined;
  const { code, message, next = catalogue[code].next } = obstacle;
  const hasOwnAdvice = obstacle instanceof QuorateError ? obstacle.hasOwnAdvice : obstacle.next !== undefined;
  return { repair, code, message, next, ...(code === "E_BACKUP_ABSENT" && !hasOwnAdvice && { foundNoBackup: true }) };
}

/** No certificate is issued in the worlds of this context, and no warning speaks of a repair that is only planned. */
const observing = (context: Context): Context => ({
  ...context,
  options: { ...context.options, warn: () => undefined },
  inWorld: (needs, work) => context.inWorld({ ...needs, observing: true }, work),
});
