import { resolve } from "node:path";
import { adviceWord } from "../../base/errors/advice.js";
import { QuorateError } from "../../base/errors/errors.js";
import { specBehind, type Connection } from "../../cluster-file/connection.js";
import { clusterTargetOf, type ClusterTarget } from "../../cluster-file/target.js";
import { diagnose } from "../../engine/diagnosis/diagnose.js";
import type { Diagnosis } from "../../engine/diagnosis/diagnosis.js";
import { accessToFiles, withVaults } from "../../engine/diagnosis/evidence/access.js";
import type { IdleHealing } from "../../engine/diagnosis/advice/idle-healing.js";
import { adviceIfGone } from "../../engine/diagnosis/members/advised-repair.js";
import { triageOf } from "../../engine/diagnosis/members/wreck-in-evidence.js";
import { repairFor } from "../../engine/diagnosis/repair.js";
import { idleHealing } from "../status/idle-healing.js";
import type { Access, ClusterEvidence } from "../../engine/diagnosis/evidence/cluster-evidence.js";
import { withMaskedKeys } from "../../engine/diagnosis/evidence/mask-keys.js";
import { withCollected, type Collected } from "../../engine/diagnosis/evidence/merge.js";
import { timelineOf, type Timeline } from "../../engine/diagnosis/evidence/timeline.js";
import { sampleLengthOf, type SampleLength } from "../../engine/diagnosis/sample-length.js";
import { withoutSecrets } from "../../engine/diagnosis/evidence/without-secrets.js";
import { bundleText, damagedBundle, readBundle } from "./bundle.js";
import { examineFiles, type FileSources } from "./examine-files.js";
import type { ExaminedTargets } from "./hosts/examine-targets.js";
import { demandWritable, writeOutput } from "../../base/files/output-file.js";
import type { ClusterOptions, Context } from "../connect/context.js";
import { lastSearches } from "../connect/machines/searches.js";
import type { ExaminedOverSsh, SshOptions } from "./examine-ssh.js";
import { SamplingEnd } from "./sampling-end.js";

export interface DoctorOptions extends FileSources, Pick<SshOptions, "unit" | "become"> {
  /** Hosts that are in no cluster file: HOST, USER@HOST or USER@HOST:PORT, as for ssh. */
  readonly ssh?: readonly string[] | undefined;
  /** Where the timeline begins: a time, or milliseconds before the collection. Log files are read from there. */
  readonly since?: Date | number | undefined;
  /** Between the two readings of the metrics. Default: 3.5 s, and less when nothing is suspicious. */
  readonly sampleMs?: number | undefined;
  /** Also a large database is hashed, however long that takes. */
  readonly hashesAnySize?: boolean | undefined;
  /** Save the evidence in this file. */
  readonly bundle?: string | undefined;
  /** Replace the names of keys, in the result and in the files. */
  readonly maskKeys?: boolean | undefined;
  /** It gets what is known before the repair is planned, which can take a minute. The plan may change the steps. */
  readonly onPlanning?: ((known: Examination) => void) | undefined;
  /** Aborting ends the sampling early. */
  readonly signal?: AbortSignal | undefined;
}

export interface DoctorWithoutClusterOptions
  extends Omit<DoctorOptions, "sampleMs" | "signal" | "onPlanning">, Pick<ClusterOptions, "cwd" | "sudoPassword"> {
  /** A bundle that was saved earlier. */
  readonly from?: string | undefined;
  /** Advised commands begin with sudo. A bundle keeps its own advice. */
  readonly sudo?: boolean | undefined;
}

export interface Examination {
  readonly diagnosis: Diagnosis;
  readonly evidence: ClusterEvidence;
  /** Absent when no member's metrics were read twice. */
  readonly sample?: SampleLength | undefined;
  /** Only with `since`. */
  readonly timeline?: Timeline | undefined;
  /** Why a cluster with `heal: on` would not heal now; undefined when it would. */
  readonly healing?: IdleHealing | undefined;
}

interface Collecting extends DoctorOptions {
  readonly isForRepair?: true;
  readonly leavesOutClients?: true;
  /** The sample may end when nothing is suspicious. */
  readonly mayBeShort?: boolean;
  readonly isJustFound?: boolean;
}

type Asked = Pick<Examination, "evidence" | "healing">;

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
    ? await (await import("./plan-advice.js")).withPlan(context, evidence, { signal })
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
    import("./plan-advice.js"),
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

async function collect(context: Context, options: Collecting): Promise<Asked> {
  const since = timeOf(options.since, Date.now());
  // A password is asked for before any deadline begins.
  const asking = context.readConnection();
  const target = await asking.then(clusterTargetOf, () => undefined);
  const mayGoOn = target?.kind === "this-machine" || hasOtherSources(options);
  const samplingEnd = new SamplingEnd(options);
  const [{ evidence: ofCluster, healing }, ofHosts, ofPlaces] = await Promise.all([
    asking
      .then((connection) => askCluster(context, connection, { ...options, samplingEnd }, since))
      .catch((error: unknown) => (mayGoOn ? withoutCluster(error) : Promise.reject(error))),
    askHosts(context, options, since),
    askPlaces(context, target, since, { ...options, samplingEnd }),
  ]);
  const known = {
    ...ofCluster,
    ...(ofPlaces?.unfinished && { unfinished: ofPlaces.unfinished }),
    ...(samplingEnd.wasCalm && { wasCalm: true }),
    at: Date.now(),
  };
  // Reading a large file would delay the timed requests.
  const ofFiles = await examineFiles(options, context.cwd, since);
  const collected = [...(await collectedIn(ofPlaces)), ...(await collectedIn(ofHosts)), ...ofFiles].reduce(
    withCollected,
    known,
  );
  return { evidence: { ...collected, access: withVaults(collected.access, context.options.vaults) }, healing };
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
  return conclude([...(await collectedIn(ofHosts)), ...ofFiles].reduce(withCollected, known), cwd, options).catch(
    (error: unknown) => {
      // The check of a bundle lets unknown fields pass, whatever they contain.
      const isOfShape = error instanceof TypeError || error instanceof RangeError;
      throw from !== undefined && isOfShape ? damagedBundle(resolve(cwd, from), error.message) : error;
    },
  );
}

const hasOtherSources = ({ logs = [], dataDirs = [], ssh = [] }: DoctorOptions): boolean =>
  logs.length + dataDirs.length + ssh.length > 0;

const noEvidence = (): ClusterEvidence => ({ at: Date.now(), access: accessToFiles, sources: [], members: [] });

/** @param error why the cluster could not even be dialled, such as a certificate that cannot be read */
function withoutCluster(error: unknown): Asked {
  if (!(error instanceof QuorateError) || error.code === "E_USAGE") throw error;
  return { evidence: { ...noEvidence(), sources: [{ kind: "api", state: "failed", why: error.message }] } };
}

async function demandOutputs(cwd: string, { bundle }: DoctorOptions): Promise<void> {
  if (bundle !== undefined) await demandWritable(resolve(cwd, bundle), "bundle");
}

const timeOf = (since: DoctorOptions["since"], now: number): number | undefined =>
  typeof since === "number" ? now - since : since?.getTime();

const hourMs = 3_600_000;
const connectSeconds = 5;

/** The cause of a fault may be older than the timeline that is asked for. */
const reachMs = (since = Infinity): number => Math.max(hourMs, Date.now() - since);

async function askCluster(
  context: Context,
  connection: Connection,
  {
    sampleMs,
    hashesAnySize,
    signal,
    samplingEnd,
    isForRepair,
    leavesOutClients,
  }: Collecting & { readonly samplingEnd: SamplingEnd },
  since: number | undefined,
): Promise<Asked> {
  if (specBehind(connection) === undefined) {
    const { examineWithoutFile } = await import("./examine-without-file.js");
    const evidence = await examineWithoutFile(context, connection, {
      sampleMs,
      hashesAnySize,
      signal,
      samplingEnd,
      isForRepair,
      sinceMs: reachMs(since),
    });
    return { evidence, healing: await idleHealing(connection, context.file) };
  }
  const { examineCluster } = await import("./examine-cluster.js");
  // The command line has put the file into the words already.
  const fileFlag =
    context.file === "cluster.yaml" || connection.words?.includes(context.file) === true
      ? ""
      : ` -f ${adviceWord(context.file)}`;
  return context.inWorld({ observing: true, connectSeconds }, async (spec, world) => {
    const asksClients = spec.clients !== undefined && leavesOutClients !== true;
    const clients = asksClients ? await import("./examine-clients.js") : undefined;
    const examining = examineCluster(spec, world, {
      sampleMs,
      hashesAnySize,
      signal,
      samplingEnd,
      fileFlag,
      sinceMs: reachMs(since),
    });
    const [evidence, healing] = await Promise.all([
      clients?.withListedClients(examining, { spec, world }, { isForRepair }) ?? examining,
      idleHealing(spec, context.file, { spec, world }),
    ]);
    return { evidence, healing };
  });
}

async function askHosts(
  context: Pick<Context, "options">,
  { ssh = [], unit, become }: DoctorOptions,
  since: number | undefined,
): Promise<ExaminedOverSsh | undefined> {
  if (ssh.length === 0) return undefined;
  const { examineSsh } = await import("./examine-ssh.js");
  return examineSsh(context, { ssh, unit, become, sinceMs: reachMs(since) });
}

/** The machines on which the members were found. */
async function askPlaces(
  context: Context,
  target: ClusterTarget | undefined,
  since: number | undefined,
  { samplingEnd, isJustFound }: Collecting & { readonly samplingEnd: SamplingEnd },
): Promise<ExaminedTargets | undefined> {
  const sinceMs = reachMs(since);
  if (target?.kind === "this-machine") {
    samplingEnd.awaitHosts(1);
    return (await import("./examine-here.js")).examineHere(target.id, { sinceMs, samplingEnd });
  }
  const request = target?.kind === "machines" ? target.machines.request : undefined;
  if (request === undefined) return undefined;
  samplingEnd.awaitHosts(request.ssh.length);
  const found = isJustFound === true ? lastSearches.get(request) : undefined;
  return (await import("./examine-ssh.js")).examineSsh(context, { ...request, sinceMs, samplingEnd, found });
}

async function collectedIn(examined: ExaminedTargets | undefined): Promise<Collected[]> {
  if (examined === undefined) return [];
  const { hosts, sources } = examined;
  const { collectedOnHosts } = await import("./host-members.js");
  const collected = collectedOnHosts(hosts, Date.now());
  return [{ ...collected, sources: [...sources, ...collected.sources] }];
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
