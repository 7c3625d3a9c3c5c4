/** Cheap signs that another process has taken or proven a backup, so that the vaults need not be read all the time. */
import { readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import type { BackupSpec } from "../../../cluster-file/backup-spec.ts";
import { backupsFolder, highestFirst, isBackupName } from "../../../data/backup/names.ts";
import type { BackupsState } from "../state.ts";
import type { Reading } from "./reading.ts";

/** Directories, each with its time of change. */
export type BackupSigns = Readonly<Record<string, number>>;

/** A proof follows its backup, and in a remote vault it leaves no sign. */
const proofExpectedMs = 600_000;
const proofPauseMs = 15_000;

function timeOf(path: string): number {
  try {
    return statSync(path).mtimeMs;
  } catch {
    return 0;
  }
}

/** To be taken before the vaults are read, so that no change falls in between. */
export const signsOf = (paths: readonly string[]): BackupSigns =>
  Object.fromEntries(paths.map((path) => [path, timeOf(path)]));

/** A verdict on a backup is a new file in its directory. @param most the number of backups that the page lists */
export function vaultSigns(vaults: BackupSpec["to"], most: number): BackupSigns {
  const folders = vaults.flatMap((vault) => (vault.kind === "folder" ? [join(vault.path, backupsFolder)] : []));
  // These first: a backup that begins after its directory was listed has then changed a sign.
  const ofFolders = signsOf(folders);
  const ofBackups = folders.flatMap((folder) => newestIn(folder, most).map((name) => join(folder, name)));
  return { ...ofFolders, ...signsOf(ofBackups) };
}

function newestIn(folder: string, most: number): string[] {
  try {
    return readdirSync(folder).filter(isBackupName).sort(highestFirst).slice(0, most);
  } catch {
    return [];
  }
}

/** Whether the vaults should be read before their turn. Those that cannot be read keep their own pauses. */
export function mayHaveNews(
  vaults: Reading<{ readonly signs?: BackupSigns; readonly state?: BackupsState }>,
  now: number,
): boolean {
  const { at, error } = vaults.freshness;
  if (at === undefined || error !== undefined) return false;
  const { signs = {}, state } = vaults.value ?? {};
  if (Object.entries(signs).some(([path, time]) => timeOf(path) !== time)) return true;
  return state?.latest?.proof === "none" && now - state.latest.at < proofExpectedMs && now - at > proofPauseMs;
}
