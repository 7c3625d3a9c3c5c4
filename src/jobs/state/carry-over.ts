/** What no export has, and what the machine must go on using after it has imported another one. */
import { constants } from "node:fs";
import { copyFile, link, lstat, mkdir, readdir, readlink, symlink } from "node:fs/promises";
import { dirname, join, relative } from "node:path";
import { keepCurrentPasswords } from "../../adapters/pki/user-passwords.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { temporaryNames } from "../../base/files/durable-file.ts";
import { ifThere } from "../../base/files/if-there.ts";
import { backupOf, defaultVault } from "../../cluster-file/backup-spec.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { adoptSigningKey } from "../../data/backup/signing-key.ts";

/** The backup locations that lie in the records, relative to them. */
export const vaultsInRecords = (spec: Spec): string[] =>
  backupOf(spec)
    .to.flatMap(({ kind, path }) => (kind === "folder" ? relative(spec.stateDir, path) : []))
    .filter((path) => path !== "" && path.split("/")[0] !== "..");

/**
 * The present records are only read, so an import that is killed loses nothing.
 * @param fresh the directory that will take their place; what it has already stays
 */
export async function carryOver(spec: Spec, fresh: string): Promise<void> {
  const { stateDir } = spec;
  const kept = [defaultVault, ...vaultsInRecords(spec), "backup-notes", "snapshots", "runs", "service.env", "bin"];
  for (const path of new Set(kept)) await share(join(stateDir, path), join(fresh, path));
  // Its own key may have signed these backups.
  const publicKeys = ((await ifThere(readdir(join(stateDir, "signing")))) ?? []).filter((name) =>
    name.endsWith(".pub"),
  );
  for (const name of publicKeys) await adoptSigningKey(fresh, join(stateDir, "signing", name)).catch(ifDamaged);
  await keepCurrentPasswords(spec, fresh).catch(ifDamaged);
}

/** An import also mends damaged records. What cannot be read of them stays in the directory that is moved aside. */
function ifDamaged(error: unknown): void {
  if (!(error instanceof QuorateError)) throw error;
}

/** Hard links take neither time nor room, however large the backups are. */
async function share(from: string, to: string): Promise<void> {
  const [source, target] = await Promise.all([ifThere(lstat(from)), ifThere(lstat(to))]);
  if (source === undefined || (target !== undefined && !(source.isDirectory() && target.isDirectory()))) return;
  await mkdir(source.isDirectory() ? to : dirname(to), { recursive: true, mode: 0o700 });
  if (source.isSymbolicLink()) await symlink(await readlink(from), to);
  else if (source.isFile()) await link(from, to).catch(() => copyFile(from, to, constants.COPYFILE_FICLONE));
  else if (source.isDirectory())
    for (const name of await readdir(from))
      if (!temporaryNames.test(name)) await share(join(from, name), join(to, name));
}
