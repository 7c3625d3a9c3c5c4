/** One case of `recover`: it is prepared, and then applied. */
import { byHand, quorate, withBlank, withFile, withoutFile } from "../../base/errors/advice.js";
import { QuorateError } from "../../base/errors/errors.js";
import { memberNamed, type Spec } from "../../cluster-file/spec.js";
import { losesWrites } from "../../engine/copies/judge-copies.js";
import { isEmpty } from "../../engine/plan/plan.js";
import { keptOnDisk } from "../../engine/plan/rules/move-foreign-data.js";
import type { Diagnosis } from "../../engine/recovery/diagnosis.js";
import { planRecovery, type PlannedRecovery } from "./plan-recovery.js";
import type { World } from "../../world/world.js";
import { carryOut, prepare } from "../run/change.js";
import type { Fenced, Prepared } from "../run/prepared.js";
import { hasEnded } from "../run/result.js";
import type { Context } from "../connect/context.js";
import { inSurvey } from "../run/job.js";
import type { RecoverOptions, RecoverResult } from "./recover.js";
import { KeptCopies } from "../../data/salvage/kept-copies.js";
import { quotaOf } from "../../engine/observe/database.js";
import { KeptSegments } from "../../data/salvage/kept-segments.js";

/** One call of `recover`, as far as it has come. */
export interface Cases {
  readonly context: Context;
  readonly spec: Spec;
  readonly world: World;
  readonly options: RecoverOptions;
  readonly repaired: readonly RecoverResult[];
}

export interface PreparedCase {
  readonly kind: "case";
  readonly recovery: PlannedRecovery;
  readonly prepared: Prepared;
}

export interface AppliedCase {
  /** "repaired": there may be a further case. */
  readonly kind: "repaired" | "ended";
  readonly result: RecoverResult;
}

/** Changes and reports nothing. The new data of the case exists while `use` runs. */
export async function withNextCase<T>(cases: Cases, use: (next: PreparedCase | Fenced) => Promise<T>): Promise<T> {
  const { spec, world, options, repaired } = cases;
  const startOver = options.startOver === true && repaired.length === 0;
  const segments = new KeptSegments();
  const copies = new KeptCopies(segments);
  const planning = { ...options, startOver, copies, makesData: options.dryRun !== true };
  const recovery = await inSurvey(options, spec, () => planRecovery(spec, world, planning)).finally(() =>
    Promise.all([copies.close(), segments.close()]),
  );
  return prepareCase(cases, recovery)
    .then(use)
    .finally(() => recovery.surveyed.newData?.remove());
}

/** Only the recovery of an earlier release has fenced members. */
async function prepareCase(
  { context, spec, world, options }: Cases,
  recovery: PlannedRecovery,
): Promise<PreparedCase | Fenced> {
  const { diagnosis, planning } = recovery;
  if (diagnosis.needsFence === true) return { kind: "fenced" };
  const needsName = mayLoseWrites(diagnosis);
  const question = needsName ? `This may lose writes of ${spec.name}.` : `Repair ${spec.name}?`;
  const change = { spec, world, planning, question, needsName };
  return { kind: "case", recovery, prepared: await prepare(context, change, options, recovery) };
}

export function mayLoseWrites({ case: kind, setAside, withdrawn }: Diagnosis): boolean {
  const givesUpSurvivor = (withdrawn?.removes.length ?? 0) > 0;
  return kind === "quorum-lost" || kind === "old-members" || losesWrites(setAside) || givesUpSurvivor;
}

/** With sound members, there may still be API servers to start. */
export const isAllWell = ({ diagnosis, plan }: PlannedRecovery): boolean =>
  diagnosis.case === "healthy" && isEmpty(plan);

/** @throws QuorateError E_NO_EFFECT for a case that was repaired before; as `carryOut` */
export async function applyCase(cases: Cases, { recovery, prepared }: PreparedCase): Promise<AppliedCase> {
  const { context, spec, options, repaired } = cases;
  const { diagnosis, plan } = recovery;
  options.onEvent?.({ type: "diagnosed", recovery, repairs: repaired.length });
  if (!isAllWell(recovery) && repaired.some((earlier) => keyOf(earlier.diagnosis) === keyOf(diagnosis)))
    throw new QuorateError("E_NO_EFFECT", "the same trouble is back after its repair", {
      found: diagnosis.summary,
      remedies: [
        withFile(byHand`see ${withBlank(quorate("logs", "MEMBER"))}`),
        withoutFile(byHand`see ${quorate("doctor")}`),
      ],
    });
  const result = { ...(await carryOut(context, prepared, options)), diagnosis };
  const { record, folders } = diagnosis;
  if (result.report === undefined || !hasEnded(result)) return { kind: "ended", result };
  if (record === undefined) return { kind: "repaired", result };
  if (result.report.deviations.length > 0) return { kind: "ended", result };
  const kept =
    folders?.map(({ aside }) => aside) ??
    keptOnDisk(memberNamed(spec, record.survivor), plan.before, record.copy).map(({ to }) => to);
  const missing = spec.members.map(({ name }) => name).filter((name) => plan.after.members[name]?.listed === "absent");
  const isFull = await isSeenFull(cases, record.survivor);
  const survivor = { name: record.survivor, kept, missing, ...(isFull && { isFull }) };
  return { kind: "ended", result: { ...result, survivor } };
}

const statusMs = 5_000;

async function isSeenFull({ spec, world }: Cases, name: string): Promise<boolean> {
  const api = world.cluster.member(memberNamed(spec, name).client.url);
  const status = await api.status(statusMs).catch(() => undefined);
  return status !== undefined && status.dbSize >= (quotaOf(spec, status) ?? Infinity);
}

const keyOf = (diagnosis: Diagnosis): string => [diagnosis.case, ...diagnosis.members].join(" ");
