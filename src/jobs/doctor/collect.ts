/** Asks doctor's sources at the same time: the cluster, the hosts, and the operator's files. */
import { adviceWord } from "../../base/errors/advice.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { specBehind, type Connection } from "../../cluster-file/connection.ts";
import { clusterTargetOf, type ClusterTarget } from "../../cluster-file/target.ts";
import { accessToFiles, withVaults } from "../../engine/diagnosis/evidence/access.ts";
import type { ClusterEvidence } from "../../engine/diagnosis/evidence/cluster-evidence.ts";
import { withCollected, type Collected } from "../../engine/diagnosis/evidence/merge.ts";
import { pullRecordsBriefly } from "../../engine/apply/exchange-records.ts";
import { warnOfCaChange } from "../run/missed-ca-change.ts";
import type { Context } from "../connect/context.ts";
import { lastSearches } from "../connect/machines/searches.ts";
import { idleHealing } from "../status/idle-healing.ts";
import type { Examination } from "./examination.ts";
import { examineFiles } from "./examine-files.ts";
import type { ExaminedOverSsh } from "./examine-ssh.ts";
import type { ExaminedTargets } from "./hosts/examine-targets.ts";
import { hasOtherSources, timeOf, type DoctorOptions } from "./options.ts";
import { SamplingEnd } from "./sampling-end.ts";

interface Collecting extends DoctorOptions {
  readonly isForRepair?: true;
  readonly leavesOutClients?: true;
  /** The sample may end when nothing is suspicious. */
  readonly mayBeShort?: boolean;
  readonly isJustFound?: boolean;
}

type Asked = Pick<Examination, "evidence" | "healing">;

export async function collect(context: Context, options: Collecting): Promise<Asked> {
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
  const collected = await withExamined(known, [ofPlaces, ofHosts], ofFiles);
  return { evidence: { ...collected, access: withVaults(collected.access, context.options.vaults) }, healing };
}

export const noEvidence = (): ClusterEvidence => ({ at: Date.now(), access: accessToFiles, sources: [], members: [] });

/** @param error why the cluster could not even be dialled, such as a certificate that cannot be read */
function withoutCluster(error: unknown): Asked {
  if (!(error instanceof QuorateError) || error.code === "E_USAGE") throw error;
  return { evidence: { ...noEvidence(), sources: [{ kind: "api", state: "failed", why: error.message }] } };
}

const hourMs = 3_600_000;

const connectSeconds = 5;

/** The cause of a fault may be older than the timeline that is asked for. */
const reachMs = (since = Infinity): number => Math.max(hourMs, Date.now() - since);

async function askCluster(
  context: Context,
  connection: Connection,
  options: Collecting & { readonly samplingEnd: SamplingEnd },
  since: number | undefined,
): Promise<Asked> {
  if (specBehind(connection) === undefined) {
    const { examineWithoutFile } = await import("./examine-without-file.ts");
    const evidence = await examineWithoutFile(context, connection, { ...options, sinceMs: reachMs(since) });
    return { evidence, healing: await idleHealing(connection, context.file) };
  }
  const { examineCluster } = await import("./examine-cluster.ts");
  // The command line has put the file into the words already.
  const fileFlag =
    context.file === "cluster.yaml" || connection.words?.includes(context.file) === true
      ? ""
      : ` -f ${adviceWord(context.file)}`;
  return context.inWorld({ observing: true, connectSeconds }, async (spec, world) => {
    const asksClients = spec.clients !== undefined && options.leavesOutClients !== true;
    const clients = asksClients ? await import("./examine-clients.ts") : undefined;
    // doctor does not wait for a host that hangs, so neither does this.
    const pulling = pullRecordsBriefly({ spec, world });
    const examining = examineCluster(spec, world, { ...options, fileFlag, sinceMs: reachMs(since) });
    const [evidence, healing] = await Promise.all([
      clients?.withListedClients(examining, { spec, world }, options) ?? examining,
      idleHealing(spec, context.file, { spec, world }),
      pulling,
    ]);
    warnOfCaChange({ spec, world });
    return { evidence, healing };
  });
}

export async function askHosts(
  context: Pick<Context, "options">,
  { ssh = [], unit, become }: DoctorOptions,
  since: number | undefined,
): Promise<ExaminedOverSsh | undefined> {
  if (ssh.length === 0) return undefined;
  const { examineSsh } = await import("./examine-ssh.ts");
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
    return (await import("./examine-here.ts")).examineHere(target.id, { sinceMs, samplingEnd });
  }
  const request = target?.kind === "machines" ? target.machines.request : undefined;
  if (request === undefined) return undefined;
  samplingEnd.awaitHosts(request.ssh.length);
  const found = isJustFound === true ? lastSearches.get(request) : undefined;
  return (await import("./examine-ssh.ts")).examineSsh(context, { ...request, sinceMs, samplingEnd, found });
}

/** Adds what the hosts and the operator's files have shown. */
export async function withExamined(
  known: ClusterEvidence,
  targets: readonly (ExaminedTargets | undefined)[],
  ofFiles: readonly Collected[],
): Promise<ClusterEvidence> {
  const examined = targets.filter((one) => one !== undefined);
  if (examined.length === 0) return ofFiles.reduce(withCollected, known);
  const [{ collectedOnHosts }, { withTriedEdits }] = await Promise.all([
    import("./host-members.ts"),
    import("./tried-edits.ts"),
  ]);
  const ofHosts = examined.map(({ hosts, sources }): Collected => {
    const collected = collectedOnHosts(hosts, Date.now());
    return { ...collected, sources: [...sources, ...collected.sources] };
  });
  const hosts = examined.flatMap((one) => one.hosts);
  return withTriedEdits([...ofHosts, ...ofFiles].reduce(withCollected, known), hosts);
}
