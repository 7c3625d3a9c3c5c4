/** Opens the backup locations that belong to a target. */
import type { Bucket } from "../adapters/vault/vault.ts";
import { chosenRelease } from "../cluster-file/connection-backup.ts";
import { specBehind, type Connection } from "../cluster-file/connection.ts";
import type { Spec } from "../cluster-file/spec.ts";
import type { S3VaultSpec } from "../cluster-file/vault-url.ts";
import { followingStore } from "../data/backup/following-store.ts";
import type { Connected, ServesHistory, Store, StoreOptions } from "../data/backup/store.ts";
import { clusterIdOf, predecessorsOf } from "./cluster-id.ts";
import { releaseForTrials, scratchEtcdFrom } from "./open-scratch-etcd.ts";
import { clock } from "./real-clock.ts";
import type { BackupWorld, World } from "./world.ts";

/**
 * Open only the vaults: those of `options.from`, or else those of the spec. Nothing is connected or created yet.
 * @param api shows whether a workload still serves, where one of the same name has later backups
 */
export function openBackups(
  options: StoreOptions,
  cluster?: Connection,
  api?: World["cluster"],
): BackupWorld & Pick<World, "close"> {
  const spec = cluster && specBehind(cluster);
  let store: Promise<Store> | undefined;
  async function openStore(): Promise<Store> {
    const { storeOf, workloadStoreOf } = await import("../data/backup/open-store.ts");
    if (cluster?.workload === undefined) return storeOf(options, spec);
    return workloadStoreOf(options, cluster, cluster.workload, servingAt(cluster, api));
  }
  return {
    clock,
    backups: () => (store ??= openStore()),
    scratchEtcd: scratchEtcdFrom(spec && releaseForTrials(spec), spec === undefined ? options.env : undefined),
    close: async () => (await store?.catch(() => undefined))?.close(),
  };
}

function servingAt({ members }: Connection, api: World["cluster"] | undefined): ServesHistory {
  return async (backup) => {
    const { servesHistoryOf } = await import("../data/backup/live-lineage.ts");
    return servesHistoryOf(
      backup,
      members.flatMap(({ client }) => api?.member(client.url) ?? []),
    );
  };
}

/** The cluster's ID is asked for at the first use. Without an answer, the vaults can still be read. */
export function openBackupsOfEndpoints(
  options: StoreOptions,
  connection: Connection,
  api: World["cluster"],
  askId: () => Promise<string>,
): BackupWorld & Pick<World, "close"> {
  let store: Promise<Store> | undefined;
  async function storeFor(connected: Connected): Promise<Store> {
    const { connectionStoreOf, forCluster } = await import("../data/backup/open-store.ts");
    const predecessors = await predecessorsOf(connection, connected.clusterId, options.env ?? process.env);
    store ??= connectionStoreOf(options, connection);
    return forCluster(await store, options, connection, { ...connected, predecessors }, servingAt(connection, api));
  }
  return {
    clock,
    backups: followingStore(connection.name, askId, storeFor, clock),
    scratchEtcd: scratchEtcdFrom(chosenRelease(connection), options.env),
    close: async () => (await store?.catch(() => undefined))?.close(),
  };
}

/** Unless vaults are named, members on machines have the backups of their place, or those of their endpoints. */
export function backupsForRepair(
  spec: Spec,
  options: { readonly backup?: StoreOptions; readonly env?: NodeJS.ProcessEnv },
  cluster: World["cluster"],
): BackupWorld & Pick<World, "close"> {
  const { backup = {}, env = process.env } = options;
  if (spec.machines === undefined || backup.from !== undefined) return openBackups(backup, spec, cluster);
  const endpoints = { ...spec, records: undefined };
  // Whatever answers beside a list from a disk or a backup has bootstrapped an empty cluster.
  const known = spec.memberList?.source === "answer" ? undefined : spec.memberList?.clusterId;
  const shared = openBackupsOfEndpoints(
    backup,
    endpoints,
    cluster,
    async () => known ?? clusterIdOf(spec, cluster, env),
  );
  let chosen: Promise<Store> | undefined;
  async function choose(): Promise<Store> {
    const { connectionStoreOf } = await import("../data/backup/open-store.ts");
    const { storeWithNewest } = await import("../data/backup/place-store.ts");
    const ofPlace = await connectionStoreOf({ env, ...backup }, { ...spec, records: spec.stateDir });
    return storeWithNewest(ofPlace, await shared.backups());
  }
  return { ...shared, backups: () => (chosen ??= choose()) };
}

/** Opens the target of a copy. See `withVault`. */
export const openBeside = async (
  store: Store,
  url: string,
  cwd: string,
): Promise<{ store: Store; targets: Store["vaults"] }> =>
  (await import("../data/backup/open-store.ts")).withVault(store, url, cwd);

export const openSnapshotBucket = async (spec: S3VaultSpec): Promise<Bucket> =>
  (await import("../data/backup/open-store.ts")).bucketOf(spec);
