/**
 * Backups belong to a cluster's ID or to its hosts, and successors on new hosts have neither. Only their names lead to
 * the backups on this machine. Other clusters may have the same names, so no job chooses such a backup by itself.
 */
import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { QuorateError } from "../../base/errors/errors.js";
import { clustersFolder, userStateFolder } from "../../base/files/user-state-folder.js";
import { isUsable } from "../../data/backup/backup.js";
import { readCatalogue } from "../../data/backup/catalogue.js";
import { asFailure } from "../../data/backup/failure.js";
import { readContext } from "../../data/backup/fetch.js";
import type { NamesakeBackup } from "../../engine/diagnosis/evidence/cluster-evidence.js";
import { openBackups } from "../../world/open-backups.js";

/** @returns the newest backup in a default location whose cluster had members of all these names */
export async function findNamesakeBackup(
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
