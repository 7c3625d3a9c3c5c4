/** Makes the plan of the repair that doctor is about to advise, with the job itself. It changes nothing, and takes no lock. */
import { catalogue } from "../../base/errors/catalogue.js";
import { QuorateError } from "../../base/errors/errors.js";
import type { Catalogue } from "../../data/backup/backup.js";
import { readCatalogue } from "../../data/backup/catalogue.js";
import { asFailure } from "../../data/backup/failure.js";
import { diagnose } from "../../engine/diagnosis/diagnose.js";
import { hasRepairs } from "../../engine/diagnosis/evidence/access.js";
import type { ClusterEvidence } from "../../engine/diagnosis/evidence/cluster-evidence.js";
import { hasRemains } from "../../engine/diagnosis/members/advised-repair.js";
import { triageOf } from "../../engine/diagnosis/members/wreck-in-evidence.js";
import { needsHosts, repairFor, type Repair } from "../../engine/diagnosis/repair.js";
import type { Wreck } from "../../engine/triage/wreck.js";
import type { ChangeOptions } from "../change/options.js";
import type { Context } from "../context.js";
import type { JobEvent } from "../events.js";
import { recover } from "../upkeep/recover.js";
import { runRepair } from "../upkeep/run-repair.js";

type Options = Pick<ChangeOptions, "signal">;

/** A plan reads every stopped member's database, or a whole backup. Beyond this size, the answer does not wait for that. */
const mostBytes = 2 ** 30;

/** Adds the survey of the members' files, where the choice of the repair depends on what the examination has not read. */
export async function withFilesRead(
  context: Context,
  evidence: ClusterEvidence,
  options: Options,
): Promise<ClusterEvidence> {
  if (!hasRepairs(evidence.access)) return evidence;
  if (triageOf(evidence).kind !== "read" && !(await isLeftWithRemains(context, evidence))) return evidence;
  const result = await recover(observing(context), { ...options, dryRun: true }).catch(asFailure);
  return result instanceof QuorateError ? evidence : { ...evidence, surveyed: result.diagnosis.wreck };
}

/** Adds what the plan of the repair shows: the members' states by all their files, and the reason of a refusal. */
export async function withPlan(
  context: Context,
  evidence: ClusterEvidence,
  options: Options,
): Promise<ClusterEvidence> {
  const repair = (await isLeftWithRemains(context, evidence)) ? undefined : advisedIn(evidence);
  if ((await bytesToRead(context, repair, evidence)) > mostBytes) {
    const why = "the data is large, so the plan of the repair was not made; its command shows it before it asks";
    return { ...evidence, sources: [...evidence.sources, { kind: "data", state: "skipped", why }] };
  }
  const { surveyed, refusal } = await (repair === undefined
    ? withFilesRead(context, evidence, options)
    : planOf(context, repair, options));
  const read = surveyed === undefined ? evidence : { ...evidence, surveyed };
  const next = advisedIn(read);
  if (next === undefined || next.kind === repair?.kind) return { ...read, refusal: next && refusal };
  return { ...read, refusal: (await planOf(context, next, options)).refusal };
}

/** Only the survey can tell what a damaged database still holds. That matters when there is no backup at all. */
async function isLeftWithRemains(context: Context, evidence: ClusterEvidence): Promise<boolean> {
  if (triageOf(evidence).kind !== "restore" || !hasRemains(evidence)) return false;
  const found = await backupsOf(context);
  return found?.unreachable.length === 0 && found.highest === undefined;
}

/** @returns the size of the largest database that the plan would read */
async function bytesToRead(context: Context, repair: Repair | undefined, evidence: ClusterEvidence): Promise<number> {
  if (repair !== undefined && !needsHosts(repair)) return 0;
  const found = repair?.kind === "restore" ? await backupsOf(context) : undefined;
  const newest = found?.backups[0] ?? found?.others?.backups[0];
  const ofMembers = evidence.members.map(({ data }) => data?.databaseBytes ?? 0);
  return Math.max(newest?.manifest.parts.snapshot.plainSize ?? 0, ...ofMembers);
}

/** @returns undefined when the backups cannot be read. The plan of a restore then says why. */
async function backupsOf(context: Context): Promise<Catalogue | undefined> {
  const found = await context
    .inApi(async (_, world) => readCatalogue(await world.backups(), { recent: true }))
    .catch(asFailure);
  return found instanceof QuorateError ? undefined : found;
}

/** A renewal may ask for the CA's passphrase, and a job may get credentials that an examination does not issue. */
function advisedIn(evidence: ClusterEvidence): Repair | undefined {
  const diagnosis = diagnose(evidence);
  const repair = repairFor(diagnosis, evidence);
  // An unfinished run is continued, whatever the members' states are.
  const isOpen = diagnosis.obstacles.length === 0 && evidence.unfinished === undefined;
  return repair.kind !== "none" && repair.kind !== "renew" && isOpen ? repair : undefined;
}

async function planOf(
  context: Context,
  repair: Repair,
  options: Options,
): Promise<Pick<ClusterEvidence, "surveyed" | "refusal">> {
  let surveyed: Wreck | undefined;
  function onEvent(event: JobEvent): void {
    if (event.type === "diagnosed") surveyed = event.recovery.diagnosis.wreck;
  }
  const planning = { ...options, onEvent, dryRun: true, acceptDowntime: true };
  const result = await runRepair(observing(context), repair, planning).catch(asFailure);
  const obstacle =
    result instanceof QuorateError
      ? result
      : result.problems.find(({ severity, passing }) => severity === "refuse" && passing !== true);
  if (obstacle === undefined || options.signal?.aborted === true) return { surveyed };
  const { code, message, next = catalogue[code].next } = obstacle;
  return { surveyed, refusal: { repair: repair.kind, code, message, next } };
}

/** No certificate is issued in the worlds of this context. */
const observing = (context: Context): Context => ({
  ...context,
  inWorld: (needs, work) => context.inWorld({ ...needs, observing: true }, work),
});
