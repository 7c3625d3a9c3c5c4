/** Where the snapshot of a restore comes from: a file, a backup, or a backup with its archive. */
import { join } from "node:path";
import { readChain } from "../../data/archive/chain.js";
import type { Reached } from "../../data/archive/events.js";
import type { Moment } from "../../data/archive/moment.js";
import { snapshotAt } from "../../data/archive/snapshot-at.js";
import type { Manifest } from "../../data/backup/manifest.js";
import { isStale, type Backup, type Catalogue } from "../../data/backup/backup.js";
import { readCatalogue } from "../../data/backup/catalogue.js";
import { chooseBackup } from "../../data/backup/choose.js";
import { fetchSnapshot, readContext, type Transfer } from "../../data/backup/fetch.js";
import { laterElsewhereNotes } from "../../data/backup/taken-elsewhere.js";
import { wasTakenAt } from "../../data/backup/namesakes.js";
import { isOfOtherCluster, ofCluster, ownAndEarlier } from "../../data/backup/owner.js";
import { compareWithManifest, showsManifest } from "../../data/backup/proof.js";
import type { Store } from "../../data/backup/store.js";
import { unpackSnapshot, type UnpackOptions } from "../../data/backup/unpack/unpack-snapshot.js";
import { fetchV2Keys } from "../../data/backup/v2-part.js";
import type { ListedMember, V2Key } from "../../adapters/etcd/cluster.js";
import type { KnownRevision } from "../../engine/plan/revision-bump.js";
import type { BackupWorld } from "../../world/world.js";

export interface RestoreSource {
  /** Identifies the request; "" continues any unfinished restore. */
  readonly asked: string;
  /** Not called when a restore continues. @param folder for the file */
  readonly fetch: (folder: string, transfer?: Transfer) => Promise<FetchedSnapshot>;
}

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
  readonly clusterId?: string;
  /** Of the backup that it is, or that it continues. */
  readonly manifest?: Manifest;
  /** The flags that name the same data to `quorate keys restore`. */
  readonly words?: readonly string[];
  /** Exact version of the etcd that wrote it. */
  readonly version?: string;
  /** The number of keys that a restore must give. */
  readonly keys?: number | undefined;
  /** The members at the time of a backup. */
  readonly readMembers?: () => Promise<readonly ListedMember[]>;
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
  async fetch(folder, transfer) {
    const { notes, ...snapshot } = await unpackSnapshot(file, folder, { ...options, progress: transfer?.progress });
    listen?.(notes);
    const words = ["--snapshot", file, ...(options.skipHashCheck === true ? ["--skip-hash-check"] : [])];
    return { ...snapshot, words, isTemporary: isUnpacked(snapshot.file, file, folder), others: [] };
  },
});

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
  async fetch(folder, transfer) {
    const [store, file] = [await world.backups(), join(folder, "snapshot.db")];
    const catalogue = await readCatalogue(store);
    const backup = chooseBackup(catalogue, name);
    const { manifest, proof } = backup;
    const notes = [
      ...(isOfOtherCluster(store, manifest) ? [otherClusterNote(backup, store)] : []),
      ...laterElsewhereNotes(catalogue.takenElsewhere, manifest.takenAt),
    ];
    if (notes.length > 0) listen?.(notes);
    await fetchSnapshot(store, backup, file, transfer);
    const keys = manifest.source.revision === manifest.revision ? manifest.source.keys : undefined;
    const { backups } = ownAndEarlier(catalogue);
    const newer = backups.slice(0, Math.max(0, backups.indexOf(backup)));
    const hasLater = newer.some((one) => !isStale(one)) || (await readChain(backup)).segments.length > 0;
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
  },
});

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
  async fetch(folder, transfer) {
    const [store, file] = [await world.backups(), join(folder, "snapshot.db")];
    const { manifest, ...reached } = await snapshotAt(store, { ...moment, ...transfer }, file);
    listen?.(reached);
    const base = described(store, reached.backup, await readCatalogue(store));
    const title = `${base.title} at revision ${manifest.revision}`;
    const v2Keys = await fetchV2Keys(store, reached.backup);
    await checkUntested(world, file, manifest);
    return {
      ...base,
      title,
      words: ["--from", reached.backup.name, "--revision", manifest.revision],
      file,
      v2Keys,
      keys: manifest.source.keys,
    };
  },
});

/**
 * The restore starts the data anyway, and counts its keys. So only a file that does not show what its manifest says gets
 * a start of its own, in which etcd has the last word.
 */
async function checkUntested(world: BackupWorld, file: string, manifest: Manifest): Promise<void> {
  if (showsManifest(file, manifest)) return;
  const scratch = await world.scratchEtcd(file, manifest.version);
  await compareWithManifest(scratch.member, manifest, file).finally(() => scratch.stop());
}

function described(store: Store, backup: Backup, catalogue: Catalogue): Omit<FetchedSnapshot, "file"> {
  const { stale, cluster, takenAt, clusterId, version } = backup.manifest;
  // Clients may have seen the revisions of any possible successor.
  const related = (catalogue.successors?.related ?? []).flatMap((one) => ofCluster(catalogue, one).backups);
  return {
    isTemporary: true,
    manifest: backup.manifest,
    words: ["--from", backup.name],
    title: `${stale === undefined ? "backup" : "the stale copy"} ${backup.name} of ${cluster}`,
    at: Date.parse(takenAt),
    clusterId,
    version,
    others: [...new Set([...ownAndEarlier(catalogue).backups, ...related])].map(({ manifest }) => ({
      revision: BigInt(manifest.revision),
      at: Date.parse(manifest.takenAt),
    })),
    readMembers: async () => (await readContext(store, backup)).members,
  };
}
