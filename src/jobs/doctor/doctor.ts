/** `quorate doctor`: collects the evidence, plans the repair that it will advise, and concludes. */
import { resolve } from "node:path";
import { QuorateError } from "../../base/errors/errors.ts";
import { demandWritable, writeOutput } from "../../base/files/output-file.ts";
import { diagnose } from "../../engine/diagnosis/diagnose.ts";
import { accessToFiles } from "../../engine/diagnosis/evidence/access.ts";
import type { Access, ClusterEvidence } from "../../engine/diagnosis/evidence/cluster-evidence.ts";
import { withMaskedKeys } from "../../engine/diagnosis/evidence/mask-keys.ts";
import { timelineOf } from "../../engine/diagnosis/evidence/timeline.ts";
import { withoutSecrets } from "../../engine/diagnosis/evidence/without-secrets.ts";
import { adviceIfGone } from "../../engine/diagnosis/members/advised-repair.ts";
import { triageOf } from "../../engine/diagnosis/members/wreck-in-evidence.ts";
import { repairFor } from "../../engine/diagnosis/repair.ts";
import { sampleLengthOf } from "../../engine/diagnosis/sample-length.ts";
import type { Context } from "../connect/context.ts";
import { bundleText, damagedBundle, readBundle } from "./bundle.ts";
import { askHosts, collect, noEvidence, withExamined } from "./collect.ts";
import type { Examination } from "./examination.ts";
import { examineFiles } from "./examine-files.ts";
import { hasOtherSources, timeOf, type DoctorOptions, type DoctorWithoutClusterOptions } from "./options.ts";

/**
 * Say why the cluster is down or slow. A source that fails is named in the result, and the others are used.
 * @param isJustFound the members were found on their hosts a moment ago, so these need not be searched again
 */
export async function doctor(
  context: Context,
  options: DoctorOptions = {},
  { isJustFound = false } = {},
): Promise<Examination> {
  await demandOutputs(context.cwd, options);
  // Other sources are read apart from the sample, and may show what needs its full time.
  const mayBeShort = options.sampleMs === undefined && !hasOtherSources(options);
  const { evidence, healing } = await collect(context, { ...options, mayBeShort, isJustFound });
  const isOpen = evidence.access.canRepair === true && triageOf(evidence).kind === "read";
  const hasRepair =
    isOpen || adviceIfGone(evidence) !== undefined || repairFor(diagnose(evidence), evidence).kind !== "none";
  const isPlanned = hasRepair && options.signal?.aborted !== true;
  const { signal, maskKeys } = options;
  if (isPlanned) options.onPlanning?.(await conclude(evidence, context.cwd, { maskKeys }));
  const planned = isPlanned
    ? await (await import("./plan-advice.ts")).withPlan(context, evidence, { signal })
    : evidence;
  return { ...(await conclude(planned, context.cwd, options)), ...(healing && { healing }) };
}

/** As `doctor`, for a caller that goes on to the repair, and so makes its plan anyway. */
export async function examineForRepair(
  context: Context,
  options: Pick<DoctorOptions, "sampleMs" | "signal">,
): Promise<Examination> {
  const [{ evidence, healing }, { withFilesRead }] = await Promise.all([
    collect(context, { ...options, isForRepair: true }),
    import("./plan-advice.ts"),
  ]);
  const read = await withFilesRead(context, evidence, { signal: options.signal });
  return { ...(await conclude(read, context.cwd, options)), ...(healing && { healing }) };
}

/** Only the evidence of etcd, without its clients, for a job that asks the judges itself. */
export async function collectEvidence(
  context: Context,
  options: Pick<DoctorOptions, "sampleMs" | "hashesAnySize" | "signal">,
): Promise<ClusterEvidence> {
  return withoutSecrets((await collect(context, { ...options, leavesOutClients: true })).evidence);
}

/**
 * Say what logs, data folders, the hosts of `ssh` or a saved bundle show. No member is asked.
 * @throws QuorateError E_USAGE without any of them; E_BUNDLE, E_RECORD_FORMAT
 */
export async function doctorWithoutCluster(options: DoctorWithoutClusterOptions): Promise<Examination> {
  const { from, cwd = process.cwd() } = options;
  if (from === undefined && !hasOtherSources(options))
    throw new QuorateError("E_USAGE", "doctor has nothing to read", {
      next: "name logs, a data directory or a bundle",
    });
  await demandOutputs(cwd, options);
  const saved = from === undefined ? undefined : await readBundle(resolve(cwd, from));
  const since = timeOf(options.since, saved?.at ?? Date.now());
  const ofHosts = await askHosts({ options }, options, since);
  const access: Access = { ...(ofHosts?.access ?? accessToFiles), ...(options.sudo === true && { sudo: "had" }) };
  const known = saved ?? { ...noEvidence(), access, ...(ofHosts?.access && { unfinished: ofHosts.unfinished }) };
  const ofFiles = await examineFiles(options, cwd, since);
  return conclude(await withExamined(known, [ofHosts], ofFiles), cwd, options).catch((error: unknown) => {
    // The check of a bundle lets unknown fields pass, whatever they contain.
    const isOfShape = error instanceof TypeError || error instanceof RangeError;
    throw from !== undefined && isOfShape ? damagedBundle(resolve(cwd, from), error.message) : error;
  });
}

async function demandOutputs(cwd: string, { bundle }: DoctorOptions): Promise<void> {
  if (bundle !== undefined) await demandWritable(resolve(cwd, bundle), "bundle");
}

async function conclude(collected: ClusterEvidence, cwd: string, options: DoctorOptions): Promise<Examination> {
  const evidence = withoutSecrets(options.maskKeys === true ? withMaskedKeys(collected) : collected);
  if (options.bundle !== undefined) await writeOutput(resolve(cwd, options.bundle), bundleText(evidence));
  const since = timeOf(options.since, evidence.at);
  return {
    diagnosis: diagnose(evidence),
    evidence,
    sample: sampleLengthOf(evidence),
    timeline: since === undefined ? undefined : timelineOf(evidence, since),
  };
}
