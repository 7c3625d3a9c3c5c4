import { resolve } from "node:path";
import { adviceWord } from "../../base/errors/advice.js";
import { QuorateError } from "../../base/errors/errors.js";
import { specBehind } from "../../cluster-file/connection.js";
import { diagnose } from "../../engine/observe/causes/diagnose.js";
import type { Diagnosis } from "../../engine/observe/causes/diagnosis.js";
import { accessToFiles } from "../../engine/observe/evidence/access.js";
import type { ClusterEvidence } from "../../engine/observe/evidence/cluster-evidence.js";
import { withMaskedKeys } from "../../engine/observe/evidence/mask-keys.js";
import { withCollected } from "../../engine/observe/evidence/merge.js";
import { timelineOf, type Timeline } from "../../engine/observe/evidence/timeline.js";
import { withoutSecrets } from "../../engine/observe/evidence/without-secrets.js";
import { bundleText, damagedBundle, readBundle } from "../../use-cases/doctor/bundle.js";
import { examineFiles, type FileSources } from "../../use-cases/doctor/examine-files.js";
import { demandWritable, writeOutput } from "../../use-cases/doctor/output-file.js";
import type { Context } from "../context.js";

export interface DoctorOptions extends FileSources {
  /** Where the timeline begins: a time, or milliseconds before the collection. Log files are read from there. */
  readonly since?: Date | number | undefined;
  /** Between the two readings of the metrics. Default: 3.5 s. */
  readonly sampleMs?: number | undefined;
  /** Save the evidence in this file. */
  readonly bundle?: string | undefined;
  /** Replace the names of keys, in the result and in the files. */
  readonly maskKeys?: boolean | undefined;
  /** Aborting ends the sampling early. */
  readonly signal?: AbortSignal | undefined;
}

export interface DoctorFilesOptions extends Omit<DoctorOptions, "sampleMs" | "signal"> {
  /** A bundle that was saved earlier. */
  readonly from?: string | undefined;
  /** Where relative paths start. Default: the current directory. */
  readonly cwd?: string | undefined;
}

export interface Examination {
  readonly diagnosis: Diagnosis;
  readonly evidence: ClusterEvidence;
  /** Only with `since`. */
  readonly timeline?: Timeline | undefined;
}

/** Say why the cluster is down or slow. A source that fails is named in the result, and the others are used. */
export async function doctor(context: Context, options: DoctorOptions = {}): Promise<Examination> {
  await demandOutputs(context.cwd, options);
  const since = timeOf(options.since, Date.now());
  const ofCluster = await askCluster(context, options, since);
  // Reading a large file would delay the timed requests.
  const ofFiles = await examineFiles(options, context.cwd, since);
  return conclude(ofFiles.reduce(withCollected, ofCluster), context.cwd, options);
}

/**
 * Say what logs, data folders or a saved bundle show. Nothing is dialled.
 * @throws QuorateError E_USAGE without any of them; E_BUNDLE, E_RECORD_FORMAT
 */
export async function doctorOfFiles(options: DoctorFilesOptions): Promise<Examination> {
  const { from, logs = [], dataDirs = [], cwd = process.cwd() } = options;
  if (from === undefined && logs.length + dataDirs.length === 0)
    throw new QuorateError("E_USAGE", "doctor has nothing to read", { next: "name logs, a data folder or a bundle" });
  await demandOutputs(cwd, options);
  const saved = from === undefined ? undefined : await readBundle(resolve(cwd, from));
  const known = saved ?? { at: Date.now(), access: accessToFiles, sources: [], members: [] };
  const ofFiles = await examineFiles(options, cwd, timeOf(options.since, known.at));
  return conclude(ofFiles.reduce(withCollected, known), cwd, options).catch((error: unknown) => {
    // The check of a bundle lets unknown fields pass, whatever they contain.
    const isOfShape = error instanceof TypeError || error instanceof RangeError;
    throw from !== undefined && isOfShape ? damagedBundle(resolve(cwd, from), error.message) : error;
  });
}

async function demandOutputs(cwd: string, { bundle }: DoctorOptions): Promise<void> {
  if (bundle !== undefined) await demandWritable(resolve(cwd, bundle), "bundle");
}

const timeOf = (since: DoctorOptions["since"], now: number): number | undefined =>
  typeof since === "number" ? now - since : since?.getTime();

const hourMs = 3_600_000;
const connectSeconds = 5;

async function askCluster(context: Context, options: DoctorOptions, since = Infinity): Promise<ClusterEvidence> {
  const { examineCluster, examineConnection } = await import("../../use-cases/doctor/examine-cluster.js");
  const { sampleMs, signal } = options;
  if (specBehind(await context.readConnection()) === undefined)
    return context.inConnection((connection, world) => examineConnection(connection, world, { sampleMs, signal }));
  const fileFlag = context.file === "cluster.yaml" ? "" : ` -f ${adviceWord(context.file)}`;
  const sinceMs = Math.max(hourMs, Date.now() - since);
  return context.inWorld({ observing: true, connectSeconds }, (spec, world) =>
    examineCluster(spec, world, { sampleMs, signal, fileFlag, sinceMs }),
  );
}

async function conclude(collected: ClusterEvidence, cwd: string, options: DoctorOptions): Promise<Examination> {
  const evidence = withoutSecrets(options.maskKeys === true ? withMaskedKeys(collected) : collected);
  if (options.bundle !== undefined) await writeOutput(resolve(cwd, options.bundle), bundleText(evidence));
  const since = timeOf(options.since, evidence.at);
  return {
    diagnosis: diagnose(evidence),
    evidence,
    timeline: since === undefined ? undefined : timelineOf(evidence, since),
  };
}
