/** Where the snapshot of a restore comes from: a file, a backup, or a backup with its archive. */
import { join } from "node:path";
import { readChain } from "../../data/archive/chain.ts";
import type { Reached } from "../../data/archive/events.ts";
import type { Moment } from "../../data/archive/moment.ts";
import { snapshotAt, type Replayed } from "../../data/archive/snapshot-at.ts";
import type { BackupContext, Manifest } from "../../data/backup/manifest.ts";
import { isStale, type Backup, type Catalogue } from "../../data/backup/backup.ts";
import { readCatalogue } from "../../data/backup/catalogue.ts";
import { chooseBackup } from "../../data/backup/choose.ts";
import { fetchSnapshot, readContext, type Transfer } from "../../data/backup/fetch.ts";
import { laterElsewhereNotes } from "../../data/backup/taken-elsewhere.ts";
import { wasTakenAt } from "../../data/backup/namesakes.ts";
import { isOfOtherCluster, ofCluster, ownAndEarlier } from "../../data/backup/owner.ts";
import { compareWithManifest, showsManifest } from "../../data/backup/proof.ts";
import type { Store } from "../../data/backup/store.ts";
import { unpackSnapshot, type UnpackOptions } from "../../data/backup/unpack/unpack-snapshot.ts";
import { fetchV2Keys } from "../../data/backup/v2-part.ts";
import type { ListedMember, V2Key } from "../../adapters/etcd/cluster.ts";
import type { RestoredPoint } from "../../adapters/records/ledger.ts";
import { ifQuorateError } from "../../base/errors/errors.ts";
import type { KnownRevision } from "../../engine/plan/revision-bump.ts";
import type { BackupWorld } from "../../world/world.ts";

export interface RestoreSource {
  /** Identifies the request; "" continues any unfinished restore. */
  readonly asked: string;
  /** The words that ask `quorate restore` for it. */
  readonly words?: readonly string[];
  /**
   * Not called when a restore continues.
   * @param folder for the file
   */
  readonly fetch: (folder: string, transfer?: Transfer, present?: PresentCluster) => Promise<FetchedSnapshot>;
}

export interface PresentCluster {
  /** Absent: the data counts as lost. */
  readonly isServed?: IsServed | undefined;
  readonly lastRestore?: RestoredPoint | undefined;
}

/** Whether the cluster serves the history of a backup, up to this revision at least. */
export type IsServed = (backup: Manifest, revision: bigint) => Promise<boolean>;

export interface FetchedSnapshot {
  readonly file: string;
  /** It is a copy that was made for this restore, which may remove it. */
  readonly isTemporary?: boolean;
  readonly title: string;
  /** When the cluster had this data, in milliseconds since the epoch. */
  readonly at: number;
  /** Revisions that the cluster had at other times. */
  readonly others: readonly KnownRevision[];
  /** The vaults have later data: another backup, or an archive. */
  readonly hasLater?: boolean;
  /** The archive has later writes, which the cluster still serves. They may hold the mistake that is to be undone. */
  readonly isAmbiguous?: boolean;
  /** Later writes that were asked for and cannot be given, and why. */
  readonly missing?: string | undefined;
  readonly clusterId?: string;
  /** By the name and the IDs of a backup; unknown for a file. */
  readonly isOfOtherCluster?: boolean;
  /** Of the backup that it is, or that it continues. */
  readonly name?: string;
  readonly manifest?: Manifest;
  /** The flags that name the same data to `quorate keys restore`. */
  readonly words?: readonly string[];
  /** Exact version of the etcd that wrote it. */
  readonly version?: string;
  /** The number of keys that a restore must give. */
  readonly keys?: number | undefined;
  /** The members at the time of a backup. */
  readonly readMembers?: () => Promise<readonly ListedMember[]>;
  /** The shared records of the newest backups that have them. */
  readonly readShared?: () => Promise<readonly string[]>;
  /** The newest backup of the cluster; absent when that is this one. */
  readonly readNewest?: () => Promise<Pick<Backup, "name" | "manifest"> & { readonly context: BackupContext }>;
  /** The keys of the v2 API, which only a backup can have. */
  readonly v2Keys?: readonly V2Key[] | undefined;
  /** Milliseconds in which exactly these bytes were restored with that version; absent when they never were. */
  readonly provenMs?: number;
  /** The version of the etcd that has served them then. */
  readonly testedWith?: string;
}

/**
 * A snapshot, a copied database, a data folder, or a gz, zip or tar of these.
 * @param file absolute path, or s3:// URL
 * @param listen called with what the operator has to know, such as writes that only the folder's log has
 */
export const snapshotSource = (
  file: string,
  options: Pick<UnpackOptions, "skipHashCheck" | "keys" | "openBucket"> = {},
  listen?: (notes: readonly string[]) => void,
): RestoreSource => ({
  asked: file,
  words: snapshotWords(file, options),
  async fetch(folder, transfer) {
    const { notes, ...snapshot } = await unpackSnapshot(file, folder, { ...options, progress: transfer?.progress });
    listen?.(notes);
    const words = snapshotWords(file, options);
    return { ...snapshot, words, isTemporary: isUnpacked(snapshot.file, file, folder), others: [] };
  },
});

const snapshotWords = (file: string, { skipHashCheck }: Pick<UnpackOptions, "skipHashCheck">): string[] => [
  "--snapshot",
  file,
  ...(skipHashCheck === true ? ["--skip-hash-check"] : []),
];

/** The operator's own file must never be taken for a copy, even if a caller keeps it in the work directory. */
const isUnpacked = (path: string, given: string, folder: string): boolean =>
  path.startsWith(`${folder}/`) && !path.startsWith(given);

/**
 * An untested backup is first compared with its manifest.
 * @param name as for `chooseBackup`; the latest proven backup by default
 * @param listen called when the backup is another cluster's, or a later one lies in another location
 */
export const backupSource = (
  world: BackupWorld,
  name?: string,
  listen?: (notes: readonly string[]) => void,
): RestoreSource => ({
  asked: name ?? "",
  words: name === undefined ? [] : [name],
  async fetch(folder, transfer) {
    const store = await world.backups();
    const catalogue = await readCatalogue(store);
    const backup = chooseBackup(catalogue, name);
    reportOrigin(store, catalogue, backup, listen);
    return fetchBackup({ world, store, catalogue, transfer }, backup, join(folder, "snapshot.db"));
  },
});

export function reportOrigin(
  store: Store,
  catalogue: Catalogue,
  backup: Backup,
  listen?: (notes: readonly string[]) => void,
): void {
  const notes = [
    ...(isOfOtherCluster(store, backup.manifest) ? [otherClusterNote(backup, store)] : []),
    ...laterElsewhereNotes(catalogue.takenElsewhere, backup.manifest.takenAt),
  ];
  if (notes.length > 0) listen?.(notes);
}

export interface Fetching {
  readonly world: BackupWorld;
  readonly store: Store;
  readonly catalogue: Catalogue;
  readonly transfer: Transfer | undefined;
}

export async function fetchBackup(fetching: Fetching, backup: Backup, file: string): Promise<FetchedSnapshot> {
  const { world, store, catalogue, transfer } = fetching;
  const { manifest, proof } = backup;
  await fetchSnapshot(store, backup, file, transfer);
  const keys = manifest.source.revision === manifest.revision ? manifest.source.keys : undefined;
  const hasLater = newerThan(backup, catalogue).length > 0 || (await readChain(backup)).segments.length > 0;
  const fetched = {
    ...described(store, backup, catalogue),
    file,
    keys,
    hasLater,
    v2Keys: await fetchV2Keys(store, backup),
  };
  if (proof !== undefined)
    return { ...fetched, provenMs: proof.rtoMs - proof.fetchMs, testedWith: proof.servedBy ?? manifest.version };
  await checkUntested(world, file, manifest);
  return fetched;
}

/** The newest first. */
function newerThan(backup: Backup, catalogue: Catalogue): Backup[] {
  const { backups } = ownAndEarlier(catalogue);
  const at = backups.findIndex(({ name }) => name === backup.name);
  return backups.slice(0, Math.max(0, at)).filter((one) => !isStale(one));
}

function otherClusterNote(backup: Backup, { target }: Store): string {
  const difference = wasTakenAt(backup, target?.endpoints)
    ? "had these endpoints; this machine has last seen another ID there"
    : "has another name, ID or host than this cluster";
  return `Backup ${backup.name} is of ${backup.manifest.cluster}, which ${difference}.`;
}

/** The state at a revision or a time: a backup, and its archive up to there. */
export const momentSource = (
  world: BackupWorld,
  moment: Moment,
  listen?: (reached: Reached) => void,
): RestoreSource => ({
  asked: `${moment.name ?? ""}@${moment.revision ?? new Date(moment.time ?? 0).toISOString()}`,
  words: [
    ...(moment.name === undefined ? [] : [moment.name]),
    ...(moment.revision === undefined ? [] : ["--revision", String(moment.revision)]),
    ...(moment.time === undefined ? [] : ["--time", new Date(moment.time).toISOString()]),
  ],
  async fetch(folder, transfer) {
    const [store, file] = [await world.backups(), join(folder, "snapshot.db")];
    const { manifest, ...reached } = await snapshotAt(store, { ...moment, ...transfer }, file);
    listen?.(reached);
    const catalogue = await readCatalogue(store);
    return checkReplayed({ world, store, catalogue, transfer }, { ...reached, manifest }, file);
  },
});

export async function checkReplayed(fetching: Fetching, replayed: Replayed, file: string): Promise<FetchedSnapshot> {
  const { world, store, catalogue } = fetching;
  const { backup, manifest } = replayed;
  const base = described(store, backup, catalogue);
  const v2Keys = await fetchV2Keys(store, backup);
  await checkUntested(world, file, manifest);
  return {
    ...base,
    title: `${base.title} at revision ${manifest.revision}`,
    words: ["--from", backup.name, "--revision", manifest.revision],
    file,
    v2Keys,
    keys: manifest.source.keys,
  };
}

/**
 * The restore starts the data anyway, and counts its keys. So only a file that does not show what its manifest says gets
 * a start of its own, in which etcd has the last word.
 */
async function checkUntested(world: BackupWorld, file: string, manifest: Manifest): Promise<void> {
  if (showsManifest(file, manifest)) return;
  const scratch = await world.scratchEtcd(file, manifest.version);
  await compareWithManifest(scratch.member, manifest, file).finally(() => scratch.stop());
}

/** The very newest may come from a machine that could not read the hosts. */
const sharedFrom = 3;

const newestFirst = (a: Backup, b: Backup): number => Date.parse(b.manifest.takenAt) - Date.parse(a.manifest.takenAt);

function described(store: Store, backup: Backup, catalogue: Catalogue): Omit<FetchedSnapshot, "file"> {
  const { stale, cluster, takenAt, clusterId, version } = backup.manifest;
  // Clients may have seen the revisions of any possible successor.
  const related = (catalogue.successors?.related ?? []).flatMap((one) => ofCluster(catalogue, one).backups);
  const [newest] = newerThan(backup, catalogue);
  return {
    ...(newest && { readNewest: async () => ({ ...newest, context: await readContext(store, newest) }) }),
    isTemporary: true,
    name: backup.name,
    manifest: backup.manifest,
    words: ["--from", backup.name],
    title: `${stale === undefined ? "backup" : "the stale copy"} ${backup.name} of ${cluster}`,
    at: Date.parse(takenAt),
    clusterId,
    isOfOtherCluster: isOfOtherCluster(store, backup.manifest),
    version,
    others: [...new Set([...ownAndEarlier(catalogue).backups, ...related])].map(({ manifest }) => ({
      revision: BigInt(manifest.revision),
      at: Date.parse(manifest.takenAt),
    })),
    async readShared() {
      const backups = [
        ...new Set([...ownAndEarlier(catalogue).backups.toSorted(newestFirst).slice(0, sharedFrom), backup]),
      ];
      const contexts = await Promise.all(backups.map((one) => readContext(store, one).catch(ifQuorateError)));
      return contexts.flatMap((context) => context?.shared ?? []);
    },
    readMembers: async () => (await readContext(store, backup)).members,
  };
}
