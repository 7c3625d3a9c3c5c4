/** The last backup of a cluster without a cluster file, from the locations of this run and from this machine's note. */
import { QuorateError } from "../../base/errors/errors.ts";
import { within } from "../../base/time/within.ts";
import type { Connection } from "../../cluster-file/connection.ts";
import { wasFound } from "../../cluster-file/target.ts";
import { asFailure } from "../../data/backup/failure.ts";
import { readLastTaken, wordsOfNote, type LastTaken } from "../../data/backup/last-taken.ts";
import type { Manifest } from "../../data/backup/manifest.ts";
import type { Store } from "../../data/backup/store.ts";
import type { SourceReport } from "../../engine/diagnosis/evidence/cluster-evidence.ts";
import type { BackupWorld } from "../../world/world.ts";
import { readNewestBackup, type NewestBackup } from "../connect/machines/last-backup.ts";

export interface KnownBackup {
  readonly manifest?: Manifest | undefined;
  /** The flags that lead a command to it, where those of this run do not. */
  readonly elsewhere?: readonly string[] | undefined;
  /** The locations that could not be read. */
  readonly sources: readonly SourceReport[];
}

export interface BackupSearch {
  /** The operator has named the locations. */
  readonly isNamed: boolean;
  /** The IDs that the cluster is known to have had. */
  readonly clusterIds: readonly string[];
  /** The directories in which this machine may have records of the cluster. */
  readonly recordsFolders: readonly string[];
  /** For a location that is not on this machine. Default: 3 s. */
  readonly deadlineMs?: number | undefined;
}

/** It asks no remote location that the operator has not named for this run. */
export async function knownBackupOf(
  connection: Connection,
  world: BackupWorld,
  search: BackupSearch,
): Promise<KnownBackup> {
  // Endpoints may lead to another cluster with the same ID each day.
  if (!wasFound(connection) && !search.isNamed) return { sources: [] };
  const [store, noted] = await Promise.all([world.backups().catch(asFailure), readLastTaken(search.recordsFolders)]);
  if (store instanceof QuorateError) return { ...ofNote(noted, []), sources: [failed(store.message)] };
  const urls = store.vaults.map(({ url }) => url);
  if (connection.backup !== undefined && !search.isNamed) return { ...ofNote(noted, urls), sources: [] };
  const clusterIds = [...search.clusterIds, ...(noted === undefined ? [] : [noted.manifest.clusterId])];
  const { backup, unread, refusal } = await readInTime(store, clusterIds, search);
  const inPart: SourceReport[] = refusal === undefined ? [] : [{ kind: "backups", state: "read", why: refusal }];
  const sources = [...unread.map(failed), ...inPart];
  if (noted === undefined) return { manifest: backup?.manifest, sources };
  // A location that was read knows better than the note what it still has.
  const wasRead = sources.length === 0 && noted.locations.some((url) => urls.includes(url));
  const isOutdone = backup !== undefined && (search.isNamed || backup.manifest.takenAt >= noted.manifest.takenAt);
  return wasRead || isOutdone ? { manifest: backup?.manifest, sources } : { ...ofNote(noted, urls), sources };
}

function readInTime(store: Store, clusterIds: readonly string[], search: BackupSearch): Promise<NewestBackup> {
  const reading = readNewestBackup(store, clusterIds);
  const remote = store.settings.to.filter(({ kind }) => kind !== "folder");
  if (remote.length === 0) return reading;
  const { deadlineMs = 3_000 } = search;
  const unread = [`${remote.map(({ url }) => url).join(", ")}: no answer within ${deadlineMs / 1000} s`];
  return within(deadlineMs, reading, { unread });
}

function ofNote(noted: LastTaken | undefined, urls: readonly string[]): Omit<KnownBackup, "sources"> {
  if (noted === undefined) return {};
  const { manifest, locations } = noted;
  if (locations.some((url) => urls.includes(url))) return { manifest };
  return { manifest, elsewhere: wordsOfNote(noted) };
}

const failed = (why: string): SourceReport => ({ kind: "backups", state: "failed", why });
