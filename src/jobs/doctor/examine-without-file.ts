/** Asks the members of a cluster that has no cluster file. Those that were found are the ones that a repair would have. */
import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { ifEtcdFails, type Cluster, type Member } from "../../adapters/etcd/cluster.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { clusterFolder, clustersFolder, userStateFolder } from "../../base/files/user-state-folder.ts";
import type { Connection } from "../../cluster-file/connection.ts";
import { isUsable } from "../../data/backup/backup.ts";
import { readCatalogue } from "../../data/backup/catalogue.ts";
import { asFailure } from "../../data/backup/failure.ts";
import { readContext } from "../../data/backup/fetch.ts";
import { liveIdentity } from "../../data/backup/live-lineage.ts";
import type { Manifest } from "../../data/backup/manifest.ts";
import { deadline } from "../../data/backup/source.ts";
import { identityInManifest } from "../../data/backup/succession.ts";
import { compareLineage, compareRestored, reasonText, wasBroughtIn, type Reason } from "../../data/lineage/compare.ts";
import type { DataIdentity } from "../../data/lineage/identity.ts";
import { accessTo, withBackupWords } from "../../engine/diagnosis/evidence/access.ts";
import type {
  BackupEvidence,
  ClusterEvidence,
  MemberEvidence,
  NamesakeBackup,
} from "../../engine/diagnosis/evidence/cluster-evidence.ts";
import { predecessorsOf } from "../../world/cluster-id.ts";
import { backupsForRepair, openBackups } from "../../world/open-backups.ts";
import { openClusterApi, openJournals } from "../../world/open.ts";
import type { BackupWorld, ConnectionWorld } from "../../world/world.ts";
import type { Context } from "../connect/context.ts";
import { mayHaveUnfinishedRepair } from "../status/unfinished-run.ts";
import { examineConnection, type ClusterExamineOptions } from "./examine-cluster.ts";
import { knownBackupOf, type BackupSearch } from "./known-backup.ts";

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

/**
 * Whether the members that serve continue a backup, by the comparison that the next backup would make.
 * It asks one member for each leader, since a single one may have bootstrapped a cluster of its own.
 * @returns why none continues the backup; undefined when one may, as does any that does not serve
 */
async function breakSinceBackup(
  manifest: Manifest,
  members: readonly MemberEvidence[],
  cluster: Pick<Cluster, "member">,
): Promise<string | undefined> {
  const urls = new Map<string, string>();
  for (const { api } of members) {
    if (api?.state !== "serving" || api.leaderId === undefined) return undefined;
    if (!api.isLearner) urls.set(api.leaderId, api.url);
  }
  const reasons = await Promise.all(
    [...urls.values()].map((url) => breakAt(cluster.member(url), manifest).catch(ifEtcdFails(undefined))),
  );
  const [first] = reasons;
  return first === undefined || reasons.includes(undefined) ? undefined : reasonText(first);
}

async function breakAt(member: Member, manifest: Manifest): Promise<Reason | undefined> {
  // After this read, a member that lagged has every write of its cluster.
  await member.proveQuorum(deadline);
  const present = await liveIdentity({ member, status: await member.status(deadline) }, manifest);
  return unintendedBreak(identityInManifest(manifest), present);
}

/** A recovery is no fault, and neither is a restore that has given the data a new ID and new numbers of Raft. */
export function unintendedBreak(backup: DataIdentity, present: DataIdentity): Reason | undefined {
  const { reason } = compareLineage(backup, present);
  if (reason?.kind === "recovered") return undefined;
  if (present.clusterId === backup.clusterId) return reason;
  const isRestored = wasBroughtIn(present, undefined) || compareRestored(backup, present).relation === "continues";
  return isRestored ? undefined : reason;
}

/**
 * Backups belong to a cluster's ID or to its hosts, and successors on new hosts have neither. Only their names lead to
 * the backups on this machine. Other clusters may have the same names, so no job chooses such a backup by itself.
 * @returns the newest backup in a default location whose cluster had members of all these names
 */
async function findNamesakeBackup(
  names: readonly string[],
  env: NodeJS.ProcessEnv,
): Promise<NamesakeBackup | undefined> {
  const clusters = clustersFolder(env);
  const ofPlaces = await readdir(clusters).catch(() => []);
  const found: NamesakeBackup[] = [];
  for (const folder of [userStateFolder(env), ...ofPlaces.map((name) => join(clusters, name))]) {
    const read = await newestOfEachCluster(join(folder, "backups"), env).catch(asFailure);
    if (!(read instanceof QuorateError)) found.push(...read);
  }
  return found
    .filter(({ members }) => names.every((name) => members.some((member) => member.name === name)))
    .toSorted((a, b) => b.at - a.at)[0];
}

async function newestOfEachCluster(vault: string, env: NodeJS.ProcessEnv): Promise<NamesakeBackup[]> {
  const world = openBackups({ from: [vault], env });
  try {
    const store = await world.backups();
    const usable = (await readCatalogue(store)).backups.filter(isUsable);
    const newest = new Map(usable.toReversed().map((backup) => [backup.manifest.cluster, backup]));
    const found: NamesakeBackup[] = [];
    for (const backup of newest.values()) {
      const context = await readContext(store, backup).catch(asFailure);
      if (context === undefined || context instanceof QuorateError || BigInt(backup.manifest.revision) <= 1n) continue;
      const members = context.members.map(({ name, peerUrls }) => ({ name, peerUrls }));
      found.push({ name: backup.name, vault, at: Date.parse(backup.manifest.takenAt), members });
    }
    return found;
  } finally {
    await world.close();
  }
}
