/** The library's entry. The command line and `serve` call the same jobs, each with a context of its own. */
import { resolve } from "node:path";
import { connectionTo, loginOf, wordsFor, type ConnectionRequest } from "../cluster-file/connection-to.ts";
import type { Connection } from "../cluster-file/connection.ts";
import type { HostsRequest } from "../cluster-file/machines.ts";
import type { WorkloadRequest } from "../cluster-file/workload.ts";
import { boundToAccess, withAccess, withBoundCallbacks } from "../world/access.ts";
import { archive } from "./archive/archive.ts";
import { archiveStatus } from "./archive/status.ts";
import { backup } from "./backup/backup.ts";
import { backups } from "./backup/backups.ts";
import { copyBackups } from "./backup/copy.ts";
import { mergeArchive } from "./archive/merge.ts";
import { controlPlaneFiles } from "./backup/control-plane.ts";
import { pin, unpin } from "./backup/pin.ts";
import { prune } from "./backup/prune.ts";
import { verify } from "./backup/verify.ts";
import { verifyArchive } from "./archive/verify.ts";
import { Calls } from "./calls.ts";
import { certificates } from "./certs/certs.ts";
import { exportCertificates } from "./certs/export.ts";
import { issueCertificate } from "./certs/issue.ts";
import { renewCertificates } from "./certs/renew.ts";
import { requestCertificates } from "./certs/csr.ts";
import { revokeCertificate } from "./certs/revoke.ts";
import { rotateCa } from "./certs/rotate-ca.ts";
import { destroy } from "./up/destroy.ts";
import { plan } from "./up/plan.ts";
import { restart } from "./up/restart.ts";
import { demandSuccess, type ChangeResult } from "./run/result.ts";
import { stop } from "./up/stop.ts";
import { undo } from "./up/undo.ts";
import { lockHolders, unlock } from "./unlock/unlock.ts";
import { up } from "./up/up.ts";
import { upgrade } from "./upgrade/upgrade.ts";
import { exportClient, forgetExport } from "./export/client.ts";
import { writeFlannelNetwork } from "./export/flannel-network.ts";
import type { Access } from "./connect/cluster-source.ts";
import type { Cluster } from "./cluster.ts";
import type { ClusterOptions, Context } from "./connect/context.ts";
import { fileContext } from "./connect/file-context.ts";
import { du } from "./keys/du.ts";
import { restoreToFolder } from "./restore/to-dir.ts";
import { advise } from "./advise/advise.ts";
import { doctor } from "./doctor/doctor.ts";
import { drillAll } from "./drill/drill-all.ts";
import { drill } from "./drill/drill.ts";
import { drills } from "./drill/drills.ts";
import { health, watchHealth } from "./status/health.ts";
import { hashCheck } from "./status/hash-check.ts";
import { followLog, logs } from "./logs/logs.ts";
import { journals } from "./logs/log.ts";
import { measure } from "./doctor/measure.ts";
import { status } from "./status/status.ts";
import type { JobOptions } from "./run/job.ts";
import { activity } from "./keys/activity.ts";
import { readHistory } from "./keys/history.ts";
import { readKeys } from "./keys/read-keys.ts";
import { restoreKeys } from "./keys/restore.ts";
import { restoreNamespace } from "./keys/restore-namespace.ts";
import { writeKeys } from "./keys/import.ts";
import { rehearsals, rehearse } from "./rehearse/rehearse.ts";
import { restore } from "./restore/restore.ts";
import { undoRestore } from "./restore/undo.ts";
import { checkUpgrade } from "./upgrade/check.ts";
import { compact } from "./defrag/compact.ts";
import { defrag } from "./defrag/defrag.ts";
import { fix } from "./doctor/fix.ts";
import { rebuild } from "./recover/rebuild.ts";
import { recover } from "./recover/recover.ts";
import { recoverSpace } from "./defrag/recover-space.ts";
import { migrate } from "./migrate/migrate.ts";
import { appliedFile } from "./state/file.ts";

/**
 * Check a cluster file or a connection file, and return the calls for its cluster. Nothing is connected yet.
 * @throws QuorateError E_NO_FILE; QuorateErrors with every problem of the file
 */
export async function open(file = "cluster.yaml", options: ClusterOptions = {}): Promise<Cluster> {
  const contextFor = contextsOf(file, withBoundCallbacks(options));
  // A restore may bring the file, or the files that it names, from these vaults.
  if (options.vaults?.from === undefined) await withAccess(() => contextFor("open").readConnection());
  return clusterOf(new Calls(contextFor));
}

export interface ConnectOptions
  extends ConnectionRequest, Pick<ClusterOptions, "env" | "vaults" | "command" | "warn" | "notice"> {}

/**
 * Return the calls for the cluster at these endpoints. Nothing is connected yet, and no `ETCDCTL_*` variable is read.
 * Calls that need the members' hosts throw QuorateError E_NEEDS_HOSTS.
 * @throws QuorateError E_USAGE
 */
export function connect(options: ConnectOptions): Promise<Cluster>;
/**
 * Find the members in pods or containers, and return the calls for their cluster. `rebuild`, `recover` and `restore`
 * work there too.
 * @throws QuorateError E_USAGE, E_NO_CONTAINER, E_CONTAINER, E_CONTAINER_DENIED
 */
export function connect(options: WorkloadOptions): Promise<Cluster>;
/**
 * Find the members on these hosts, whatever runs them, and return the calls for their cluster. `rebuild`, `recover` and
 * `restore` work there too, and change none of the owner's files.
 * @throws QuorateError E_USAGE, E_ADOPT_NONE, E_NEEDS_HOSTS, E_NOT_ROOT, E_SSH_*
 */
export function connect(options: OnHostsOptions): Promise<Cluster>;
export async function connect(given: ConnectOptions | WorkloadOptions | OnHostsOptions): Promise<Cluster> {
  const options = withBoundCallbacks(given);
  const connection = await withAccess(() => connectionFor(options));
  return clusterOf(new Calls(contextsOf("cluster.yaml", { ...options, connect: async () => connection })));
}

type WorkloadOptions = WorkloadRequest & Omit<ConnectOptions, "endpoints">;

type OnHostsOptions = HostsRequest & Pick<ClusterOptions, "sudoPassword"> & Omit<ConnectOptions, "endpoints">;

async function connectionFor(options: ConnectOptions | WorkloadOptions | OnHostsOptions): Promise<Connection> {
  const isOfWorkload = (given: typeof options): given is WorkloadOptions => "kube" in given || "container" in given;
  if ("ssh" in options && !("endpoints" in options)) return connectionToHosts(options);
  return isOfWorkload(options) ? connectionToWorkload(options) : connectionWithWords(options as ConnectOptions);
}

async function connectionToHosts(options: OnHostsOptions): Promise<Connection> {
  const { findOnHosts } = await import("./connect/machines/on-hosts.ts");
  const { ssh, unit, become, env = process.env } = options;
  const login = { ...loginOf(options), user: options.user };
  return { ...(await findOnHosts({ ssh, unit, become }, { ...options, env, login })), timeouts: options.timeouts };
}

function connectionWithWords(options: ConnectOptions): Connection {
  const made = connectionTo(options);
  return { ...made, words: wordsFor(made) };
}

async function connectionToWorkload(options: WorkloadOptions): Promise<Connection> {
  const { findWorkload } = await import("./connect/workload/find-workload.ts");
  const login = { ...loginOf(options), user: options.user };
  const found = await findWorkload(options, { env: options.env ?? process.env, warn: options.warn, login });
  return { ...found, timeouts: options.timeouts };
}

function contextsOf(file: string, options: ClusterOptions & Access): (call: string) => Context {
  const cwd = resolve(options.cwd ?? ".");
  return (call) => fileContext(file, { ...options, cwd, command: options.command ?? `library: ${call}` });
}

type Job<Options, Result> = (context: Context, options: Options) => Promise<Result>;

export function clusterOf(calls: Calls): Cluster {
  const bind =
    <Options extends object, Result>(name: string, job: Job<Options, Result>) =>
    (options?: Options & Pick<JobOptions, "signal">): Promise<Result> => {
      // The interface demands the options that have required fields.
      const bound = withBoundCallbacks({ ...(options as Options) });
      return calls.run(name, options?.signal, (context, signal) => job(context, { ...bound, signal }));
    };
  const bindChange = <Options extends object, Result extends ChangeResult>(name: string, job: Job<Options, Result>) =>
    bind(name, async (context, options: Options) => {
      const result = await job(context, options);
      demandSuccess(result);
      return result;
    });
  return {
    plan: bind("plan", plan),
    up: bindChange("up", up),
    stop: bindChange("stop", stop),
    destroy: bindChange("destroy", destroy),
    restart: bindChange("restart", restart),
    upgrade: bindChange("upgrade", upgrade),
    migrate: bind("migrate", migrate),
    checkUpgrade: bind("checkUpgrade", checkUpgrade),
    undo: bindChange("undo", undo),
    health: bind("health", health),
    watchHealth: bind("watchHealth", watchHealth),
    status: bind("status", status),
    doctor: bind("doctor", doctor),
    measure: bind("measure", measure),
    advise: bind("advise", advise),
    hashCheck: bind("hashCheck", hashCheck),
    logs: bind("logs", logs),
    followLog: bind("followLog", followLog),
    journals: bind("journals", journals),
    appliedFile: bind("appliedFile", appliedFile),
    lockHolders: bind("lockHolders", lockHolders),
    unlock: bind("unlock", unlock),
    backup: bind("backup", backup),
    backups: bind("backups", backups),
    verify: bind("verify", verify),
    pin: bind("pin", pin),
    unpin: bind("unpin", unpin),
    copyBackups: bind("copyBackups", copyBackups),
    prune: bind("prune", prune),
    controlPlaneFiles: bind("controlPlaneFiles", controlPlaneFiles),
    archive: bind("archive", archive),
    archiveStatus: bind("archiveStatus", archiveStatus),
    verifyArchive: bind("verifyArchive", verifyArchive),
    mergeArchive: bind("mergeArchive", mergeArchive),
    restore: bindChange("restore", restore),
    undoRestore: bindChange("undoRestore", undoRestore),
    restoreKeys: bindChange("restoreKeys", restoreKeys),
    readKeys(options, work) {
      const [bound, boundWork] = [withBoundCallbacks(options), boundToAccess(work)];
      return calls.run("readKeys", undefined, (context) => readKeys(context, bound, boundWork));
    },
    readHistory(options, work) {
      const [bound, boundWork] = [withBoundCallbacks(options), boundToAccess(work)];
      return calls.run("readHistory", options.signal, (context, signal) =>
        readHistory(context, { ...bound, signal }, boundWork),
      );
    },
    restoreNamespace: bindChange("restoreNamespace", restoreNamespace),
    du: bind("du", du),
    activity: bind("activity", activity),
    restoreToFolder: bind("restoreToFolder", restoreToFolder),
    writeKeys: bindChange("writeKeys", writeKeys),
    fix: bind("fix", fix),
    recover: bindChange("recover", recover),
    rebuild: bindChange("rebuild", rebuild),
    rehearse: bind("rehearse", rehearse),
    rehearsals: bind("rehearsals", rehearsals),
    compact: bindChange("compact", compact),
    defrag: bindChange("defrag", defrag),
    recoverSpace: bindChange("recoverSpace", recoverSpace),
    drill: bindChange("drill", drill),
    drillAll: bind("drillAll", drillAll),
    drills: bind("drills", drills),
    certificates: bind("certificates", certificates),
    issueCertificate: bind("issueCertificate", issueCertificate),
    requestCertificates: bind("requestCertificates", requestCertificates),
    renewCertificates: bindChange("renewCertificates", renewCertificates),
    revokeCertificate: bindChange("revokeCertificate", revokeCertificate),
    rotateCa: bindChange("rotateCa", rotateCa),
    exportCertificates: bind("exportCertificates", exportCertificates),
    exportClient: bind("exportClient", exportClient),
    forgetExport: bind("forgetExport", forgetExport),
    writeFlannelNetwork: bindChange("writeFlannelNetwork", writeFlannelNetwork),
    close: () => calls.close(),
  };
}
