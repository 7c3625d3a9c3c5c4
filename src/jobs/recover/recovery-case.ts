/** The phases of one case of `recover`. */
import { byHand, quorate, withBlank, withFile, withoutFile } from "../../base/errors/advice.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { memberNamed } from "../../cluster-file/spec.ts";
import { KeptCopies } from "../../data/salvage/kept-copies.ts";
import { KeptSegments } from "../../data/salvage/kept-segments.ts";
import { quotaOf } from "../../engine/observe/database.ts";
import { isEmpty } from "../../engine/plan/plan.ts";
import { keptOnDisk } from "../../engine/plan/rules/move-foreign-data.ts";
import { mayLoseWrites, type Diagnosis } from "../../engine/recovery/diagnosis.ts";
import { lossOfRecovery } from "../../engine/recovery/loss-phrase.ts";
import type { HostSite } from "../../world/upkeep-world.ts";
import type { Context } from "../connect/context.ts";
import { prepare } from "../run/change.ts";
import { inSurvey } from "../run/job.ts";
import type { Prepared } from "../run/prepared.ts";
import { hasEnded, type ChangeResult } from "../run/result.ts";
import type { RecoverOptions, RecoverResult } from "./options.ts";
import { planRecovery, type PlannedRecovery } from "./plan-recovery.ts";

/**
 * Surveys the members and their files, and plans the repair of the first trouble. It changes and reports nothing.
 * @param use the new data of the case exists while it runs
 */
export async function withDiagnosedCase<T>(
  { spec, world }: HostSite,
  options: RecoverOptions,
  use: (recovery: PlannedRecovery) => Promise<T>,
): Promise<T> {
  const segments = new KeptSegments();
  const copies = new KeptCopies(segments);
  const planning = { ...options, copies, makesData: options.dryRun !== true };
  const recovery = await inSurvey(options, spec, () => planRecovery(spec, world, planning)).finally(() =>
    Promise.all([copies.close(), segments.close()]),
  );
  return use(recovery).finally(() => recovery.surveyed.newData?.remove());
}

/** Gets the programs, runs the preflight checks, and words the question. */
export function prepareCase(
  context: Context,
  site: HostSite,
  recovery: PlannedRecovery,
  options: RecoverOptions,
): Promise<Prepared> {
  const { name } = site.spec;
  const needsName = mayLoseWrites(recovery.diagnosis);
  const question = needsName ? `This may lose writes of ${name}.` : `Repair ${name}?`;
  const loses = needsName ? lossOfRecovery(recovery.diagnosis) : undefined;
  return prepare(context, { ...site, planning: recovery.planning, question, needsName, loses }, options, recovery);
}

/** With sound members, there may still be API servers to start. */
export const isAllWell = ({ diagnosis, plan }: PlannedRecovery): boolean =>
  diagnosis.case === "healthy" && isEmpty(plan);

/** @throws QuorateError E_NO_EFFECT for a case that was repaired before */
export function demandNewCase(recovery: PlannedRecovery, repaired: readonly RecoverResult[]): void {
  const { diagnosis } = recovery;
  if (isAllWell(recovery) || !repaired.some((earlier) => keyOf(earlier.diagnosis) === keyOf(diagnosis))) return;
  throw new QuorateError("E_NO_EFFECT", "the same trouble is back after its repair", {
    found: diagnosis.summary,
    remedies: [
      withFile(byHand`see ${withBlank(quorate("logs", "MEMBER"))}`),
      withoutFile(byHand`see ${quorate("doctor")}`),
    ],
  });
}

export interface EndedCase {
  readonly result: RecoverResult;
  /** false: the case is repaired, and there may be a further one. */
  readonly isLast: boolean;
}

/** After a lost quorum, it adds the survivor to the result. No further case follows that one. */
export async function concludeCase(
  site: HostSite,
  { diagnosis, plan }: PlannedRecovery,
  applied: ChangeResult,
): Promise<EndedCase> {
  const result = { ...applied, diagnosis };
  const { record, folders } = diagnosis;
  if (result.report === undefined || !hasEnded(result)) return { result, isLast: true };
  if (record === undefined) return { result, isLast: false };
  if (result.report.deviations.length > 0) return { result, isLast: true };
  const { spec } = site;
  const kept =
    folders?.map(({ aside }) => aside) ??
    keptOnDisk(memberNamed(spec, record.survivor), plan.before, record.copy).map(({ to }) => to);
  const missing = spec.members.map(({ name }) => name).filter((name) => plan.after.members[name]?.listed === "absent");
  const isFull = await isSeenFull(site, record.survivor);
  const survivor = { name: record.survivor, kept, missing, ...(isFull && { isFull }) };
  return { result: { ...result, survivor }, isLast: true };
}

const statusMs = 5_000;

async function isSeenFull({ spec, world }: HostSite, name: string): Promise<boolean> {
  const api = world.cluster.member(memberNamed(spec, name).client.url);
  const status = await api.status(statusMs).catch(() => undefined);
  return status !== undefined && status.dbSize >= (quotaOf(spec, status) ?? Infinity);
}

const keyOf = (diagnosis: Diagnosis): string => [diagnosis.case, ...diagnosis.members].join(" ");
