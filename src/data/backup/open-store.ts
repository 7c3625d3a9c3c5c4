import { existsSync } from "node:fs";
import { access, constants, readdir } from "node:fs/promises";
import { join, resolve } from "node:path";
import type { Bucket } from "../../adapters/vault/vault.ts";
import { backupDefaults, backupOf, type BackupSpec } from "../../cluster-file/backup-spec.ts";
import { backupOfConnection } from "../../cluster-file/connection-backup.ts";
import type { Connection } from "../../cluster-file/connection.ts";
import { defaultName } from "../../cluster-file/connection-to.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { parseVault, vaultForms, type S3VaultSpec, type VaultSpec } from "../../cluster-file/vault-url.ts";
import type { Workload } from "../../cluster-file/workload.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { clusterFolder, clustersFolder, userStateFolder } from "../../base/files/user-state-folder.ts";
import { makeFolder } from "../../adapters/pki/files.ts";
import { openBucket, openVault } from "../../adapters/vault/open-vault.ts";
import { ageKeys } from "./age-keys.ts";
import { backupsFolder } from "./names.ts";
import { endpointDigest, nameInKey } from "./namesakes.ts";
import { nameWithId } from "./owner.ts";
import { signingKeys, type KeyPlaces } from "./signing-key.ts";
import { storeWords } from "./store-words.ts";
import type { Connected, Keyring, ServesHistory, Store, StoreOptions } from "./store.ts";

/** The vaults of a cluster file, or those of `options.from`. */
export async function storeOf(options: StoreOptions, spec: Spec | undefined): Promise<Store> {
  const ofFile = spec === undefined ? { ...backupDefaults, to: [] } : backupOf(spec);
  const settings = { ...ofFile, to: namedVaults(options) ?? ofFile.to };
  const owner = options.from === undefined ? spec : undefined;
  const clusters = owner === undefined ? clustersFolder(options.env ?? process.env) : undefined;
  return {
    ...(await openVaults(settings)),
    cluster: owner?.name,
    records: owner && join(owner.stateDir, "backup-notes"),
    keys: keyringOf(options, settings, { stateDir: spec?.stateDir, clusters }),
  };
}

/** The vaults of a cluster without a cluster file, before its ID is known. `forCluster` completes the store. */
export async function connectionStoreOf(options: StoreOptions, connection: Connection): Promise<Store> {
  const env = options.env ?? process.env;
  const ofFile = backupOfConnection(connection, userStateFolder(env));
  const named = namedVaults(options);
  // The rules of a file are for its own vaults.
  const settings = named === undefined ? ofFile : { ...ofFile, to: named, keep: undefined };
  return {
    ...(await openVaults(settings)),
    cluster: undefined,
    records: undefined,
    ...(named === undefined ? meaningOfVaults(connection) : { namedBy: "caller" }),
    keyWords: storeWords({ ...options, from: [] }),
    keys: keyringOf(options, settings, { stateDir: undefined, clusters: clustersFolder(env) }),
  };
}

/** All clusters without a file share the default vault, and so do the files in one directory that have no `name`. */
function meaningOfVaults({
  name,
  isNamed,
  backup,
  machines,
  records,
}: Connection): Pick<Store, "namedBy" | "isOfOnePlace"> {
  if (backup !== undefined && backup.to.length > 0) return { namedBy: "file" };
  if (machines !== undefined && records !== undefined) return { isOfOnePlace: true };
  return name === defaultName && isNamed !== true ? {} : { namedBy: "file" };
}

/** The backups of members in containers belong to their place, whichever ID a restore has given them. */
export async function workloadStoreOf(
  options: StoreOptions,
  connection: Connection,
  { key }: Pick<Workload, "key">,
  serves: ServesHistory,
): Promise<Store> {
  const store = await connectionStoreOf(options, connection);
  const isDefault = options.from === undefined && !connection.backup?.to.length;
  const places = { stateDir: connection.records, clusters: clustersFolder(options.env ?? process.env) };
  return {
    ...store,
    cluster: key,
    target: { name: nameInKey(key), isNamed: false, endpoints: [], serves },
    elsewhere: isDefault ? await vaultsOfOtherHosts(places.clusters, key) : undefined,
    records: connection.records && join(connection.records, "backup-notes"),
    keys: keyringOf(options, store.settings, places),
  };
}

/** The user's state directory may have been copied from a lost host. */
async function vaultsOfOtherHosts(clusters: string, key: string): Promise<string[]> {
  const keys = await readdir(clusters).catch(() => []);
  return keys
    .filter((other) => other !== key && nameInKey(other) === nameInKey(key))
    .map((other) => join(clusters, other, "backups"))
    .filter((vault) => existsSync(join(vault, backupsFolder)));
}

/** The same vaults, with the name, the notes and the signing key of the cluster that the endpoints lead to. */
export async function forCluster(
  store: Store,
  options: StoreOptions,
  { records, members, isNamed = false }: Connection,
  connected: Connected,
  serves: ServesHistory = async () => false,
): Promise<Store> {
  const { name, clusterId } = connected;
  const env = options.env ?? process.env;
  const folder = records ?? (clusterId && clusterFolder(env, clusterId));
  // A pod has its key mounted, and may have no place to write.
  const isReadOnly = folder !== undefined && options.signingKey !== undefined && !(await isWritable(folder));
  const stateDir = isReadOnly ? undefined : folder;
  const places = { stateDir, clusters: clustersFolder(env) };
  return {
    ...store,
    connected,
    target: { name, isNamed, endpoints: members.map(({ client }) => endpointDigest(client.url)), serves },
    cluster: clusterId && nameWithId(name, clusterId),
    records: stateDir && clusterId && join(stateDir, "backup-notes", clusterId),
    keys: { ...store.keys, ...signingKeys(places, options, store.settings.trust) },
  };
}

/** @returns the store itself if it has that vault, or else one with it, whose `close` closes only that vault */
export async function withVault(
  store: Store,
  text: string,
  cwd: string,
): Promise<{ store: Store; targets: Store["vaults"] }> {
  const spec = vaultAt(text, cwd);
  const known = store.vaults.filter(({ url }) => url === spec.url);
  if (known.length > 0) return { store, targets: known };
  const { vaults, close } = await openVaults({ ...store.settings, to: [spec] });
  return { store: { ...store, vaults: [...store.vaults, ...vaults], close }, targets: vaults };
}

export const bucketOf = (spec: S3VaultSpec): Promise<Bucket> => openBucket(spec, backupDefaults.timeoutMs);

async function openVaults(settings: BackupSpec): Promise<Pick<Store, "vaults" | "settings" | "close">> {
  const vaults = await Promise.all(settings.to.map((vault) => openVault(vault, settings.timeoutMs)));
  return { vaults, settings, close: async () => void (await Promise.allSettled(vaults.map((vault) => vault.close()))) };
}

const keyringOf = (options: StoreOptions, settings: BackupSpec, places: KeyPlaces): Keyring => ({
  ...signingKeys(places, options, settings.trust),
  ...ageKeys(settings, options),
  allowUnsigned: options.allowUnsigned === true,
});

async function isWritable(folder: string): Promise<boolean> {
  try {
    await makeFolder(folder);
    await access(folder, constants.W_OK);
    return true;
  } catch {
    return false;
  }
}

const namedVaults = ({ from, cwd }: StoreOptions): VaultSpec[] | undefined => from?.map((text) => vaultAt(text, cwd));

function vaultAt(text: string, cwd = "."): VaultSpec {
  const vault = parseVault(text, (path) => resolve(cwd, path));
  if (typeof vault !== "string") return vault;
  throw new QuorateError("E_USAGE", `this is not a backup location: ${vault}`, { expected: vaultForms });
}
