/** Asks the members of a cluster that has no cluster file. Those that were found are the ones that a repair would have. */
import { QuorateError } from "../../base/errors/errors.js";
import { clusterFolder } from "../../base/files/user-state-folder.js";
import type { Connection } from "../../cluster-file/connection.js";
import { asFailure } from "../../data/backup/failure.js";
import type { Manifest } from "../../data/backup/manifest.js";
import { accessTo, withBackupWords } from "../../engine/diagnosis/evidence/access.js";
import type { BackupEvidence, ClusterEvidence } from "../../engine/diagnosis/evidence/cluster-evidence.js";
import { breakSinceBackup } from "./break-since-backup.js";
import { examineConnection, type ClusterExamineOptions } from "./examine-cluster.js";
import { knownBackupOf, type BackupSearch } from "./known-backup.js";
import { mayHaveUnfinishedRepair } from "../status/unfinished-run.js";
import { predecessorsOf } from "../../world/cluster-id.js";
import { backupsForRepair } from "../../world/open-backups.js";
import { openClusterApi, openJournals } from "../../world/open.js";
import type { BackupWorld, ConnectionWorld } from "../../world/world.js";
import type { Context } from "../connect/context.js";
import { findNamesakeBackup } from "./namesake-backup.js";

type Options = Omit<ClusterExamineOptions, "fileFlag">;

export async function examineWithoutFile(
  context: Context,
  given: Connection,
  options: Options,
): Promise<ClusterEvidence> {
  const spec =
    given.workload === undefined && given.canRepair === true ? await context.readSpec().catch(asFailure) : undefined;
  if (spec === undefined || spec instanceof QuorateError)
    return context.inConnection((connection, world) => examine(context, connection, world, options));
  const { machines, others, memberList, records } = spec;
  const members = spec.members.map(({ name, client: { url } }) => ({ name, client: { url } }));
  const connection: Connection = { ...given, machines, others, memberList, records, members };
  const api = await openClusterApi(connection);
  const backups = backupsForRepair(
    spec,
    { backup: context.options.vaults ?? {}, env: context.options.env },
    api.cluster,
  );
  try {
    const evidence = await examine(context, connection, { ...backups, ...api }, options);
    const { vaultFlags } = evidence.access;
    return { ...evidence, access: { ...accessTo(given), ...(vaultFlags !== undefined && { vaultFlags }) } };
  } finally {
    await Promise.allSettled([backups.close(), api.close()]);
  }
}

async function examine(
  context: Context,
  connection: Connection,
  world: ConnectionWorld & BackupWorld,
  options: Options,
): Promise<ClusterEvidence> {
  // First, so that no backup is later than what the members report.
  const known = await knownBackupOf(connection, world, await searchFor(context, connection));
  const { workload, records } = connection;
  const ledger = workload === undefined || records === undefined ? undefined : openJournals(records);
  const mayBeUnfinished = await mayHaveUnfinishedRepair({ ledger, clock: world.clock });
  const examined = await examineConnection(connection, world, { ...options, mayBeUnfinished });
  const evidence = { ...examined, sources: [...examined.sources, ...known.sources] };
  const { manifest, elsewhere } = known;
  if (manifest !== undefined) {
    const notContinued = await breakSinceBackup(manifest, evidence.members, world.cluster);
    const lastBackup = { ...described(manifest), notContinued };
    if (elsewhere === undefined) return { ...evidence, lastBackup };
    const access = withBackupWords(evidence.access, elsewhere);
    return { ...evidence, access, lastBackup: { ...lastBackup, isElsewhere: true } };
  }
  const names = connection.machines?.members.map(({ name }) => name);
  const hasKeys = evidence.members.some(({ api }) => api?.state === "serving" && api.revision > 1);
  if (names === undefined || hasKeys || context.options.vaults?.from !== undefined) return evidence;
  return { ...evidence, namesakeBackup: await findNamesakeBackup(names, context.options.env ?? process.env) };
}

/** A workload has its records by its place. Members on machines also have some by each ID of their cluster. */
async function searchFor({ options }: Context, connection: Connection): Promise<BackupSearch> {
  const { env = process.env, vaults } = options;
  const present = connection.memberList?.clusterId;
  const earlier = connection.machines === undefined ? [] : await predecessorsOf(connection, present, env);
  const clusterIds = [present ?? [], earlier.map(({ clusterId }) => clusterId)].flat();
  const ofIds = connection.machines === undefined ? [] : clusterIds.map((id) => clusterFolder(env, id));
  return {
    isNamed: vaults?.from !== undefined,
    clusterIds,
    recordsFolders: [connection.records ?? [], ofIds].flat(),
  };
}

const described = (manifest: Manifest): BackupEvidence => ({
  at: Date.parse(manifest.takenAt),
  revision: Number(manifest.revision),
  clusterId: manifest.clusterId,
  bytes: manifest.parts.snapshot.plainSize,
});
