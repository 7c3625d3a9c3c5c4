/** Asks the members of a cluster that has no cluster file. Those that were found are the ones that a repair would have. */
import { QuorateError } from "../../base/errors/errors.js";
import type { Connection } from "../../cluster-file/connection.js";
import type { Backup } from "../../data/backup/backup.js";
import { asFailure } from "../../data/backup/failure.js";
import { accessTo } from "../../engine/diagnosis/evidence/access.js";
import type { BackupEvidence, ClusterEvidence } from "../../engine/diagnosis/evidence/cluster-evidence.js";
import { breakSinceBackup } from "../../use-cases/doctor/break-since-backup.js";
import { examineConnection, type ClusterExamineOptions } from "../../use-cases/doctor/examine-cluster.js";
import { lastBackupOf } from "../../use-cases/found/last-backup.js";
import { backupsForRepair } from "../../world/open-backups.js";
import { openClusterApi } from "../../world/open.js";
import type { BackupWorld, ConnectionWorld } from "../../world/world.js";
import type { Context } from "../context.js";
import { findNamesakeBackup } from "../found/namesake-backup.js";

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
    return { ...(await examine(context, connection, { ...backups, ...api }, options)), access: accessTo(given) };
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
  const backup = context.options.vaults?.from === undefined ? await lastBackupOf(connection, world) : undefined;
  const evidence = await examineConnection(connection, world, options);
  if (backup !== undefined) {
    const notContinued = await breakSinceBackup(backup.manifest, evidence.members, world.cluster);
    return { ...evidence, lastBackup: { ...described(backup), notContinued } };
  }
  const names = connection.machines?.members.map(({ name }) => name);
  const hasKeys = evidence.members.some(({ api }) => api?.state === "serving" && api.revision > 1);
  if (names === undefined || hasKeys || context.options.vaults?.from !== undefined) return evidence;
  return { ...evidence, namesakeBackup: await findNamesakeBackup(names, context.options.env ?? process.env) };
}

const described = ({ manifest }: Backup): BackupEvidence => ({
  at: Date.parse(manifest.takenAt),
  revision: Number(manifest.revision),
  clusterId: manifest.clusterId,
  bytes: manifest.parts.snapshot.plainSize,
});
