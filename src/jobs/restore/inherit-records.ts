/** A restore on a machine without records takes the cluster file, the CA and the signing key from the vault. */
import { existsSync } from "node:fs";
import { mkdir, rename, rm } from "node:fs/promises";
import { join, resolve } from "node:path";
import { pkiFolder } from "../../adapters/pki/files.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { repeating, withoutCluster } from "../../base/errors/advice.ts";
import { makeRecordsFolder, syncFolder, writeNew } from "../../base/files/durable-file.ts";
import { inspectIfThere } from "../../cluster-file/file-context.ts";
import { loadSpec } from "../../cluster-file/load.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import type { Backup } from "../../data/backup/backup.ts";
import { readCatalogue } from "../../data/backup/catalogue.ts";
import { chooseBackup } from "../../data/backup/choose.ts";
import { readCaKeys, readContext } from "../../data/backup/fetch.ts";
import { adoptSigningKey } from "../../data/backup/signing-key.ts";
import type { Store } from "../../data/backup/store.ts";
import { platformKeeps } from "../../platforms/of-cluster.ts";
import { openBackups } from "../../world/open-backups.ts";
import type { Context } from "../connect/context.ts";
import type { JobOptions } from "../run/job.ts";
import { createFile } from "../../cluster-file/write-file.ts";
import type { BackupChoice } from "../connect/snapshot/source-choice.ts";

/** A cluster file that exists is kept, so the operator can name new hosts in it. */
export async function inheritRecords(context: Context, options: BackupChoice & JobOptions): Promise<void> {
  const { cwd, file } = context;
  // Members that were found need no file, and keep their own certificates.
  const hasFile = existsSync(resolve(cwd, file));
  if (context.namedBy === "caller") return;
  if (hasFile && (await context.readSpec().catch(() => undefined))?.workload !== undefined) return;
  const own = hasFile ? await specWithoutFiles(context) : undefined;
  if (own !== undefined && existsSync(pkiFolder(own))) return;
  const keys = { cwd, ...context.options.vaults };
  const vaults = openBackups(keys, own);
  try {
    const store = await vaults.backups();
    const backup = chooseBackup(await readCatalogue(store), options.backup);
    if (own === undefined) {
      const { clusterFile } = await readContext(store, backup);
      if (clusterFile === "" && context.namedBy === "search") return;
      if (clusterFile === "")
        throw new QuorateError("E_NO_FILE", `backup ${backup.name} has no cluster file`, {
          where: file,
          remedies: [repeating`write one with ${withoutCluster("init")}, and restore again`],
        });
      createFile(cwd, file, clusterFile);
      options.onEvent?.({ type: "file-inherited", backup: backup.name });
    }
    const spec = own ?? (await specWithoutFiles(context));
    // A copy under another name is another cluster, with keys of its own.
    if (spec.name !== backup.manifest.cluster) return;
    if (keys.signingKey !== undefined) await adoptSigningKey(spec.stateDir, keys.signingKey);
    // The CAs of kubeadm go to the nodes.
    if (platformKeeps(spec, "certificates")) return;
    const ca = await inheritCa(spec, store, backup);
    if (ca === "written") options.onEvent?.({ type: "ca-inherited", spec, folder: pkiFolder(spec) });
    if (ca === "absent") options.onEvent?.({ type: "ca-inherited", spec, folder: undefined });
  } finally {
    await vaults.close();
  }
}

/** Files that the cluster file names may be in the backup, so they are reported as missing only afterwards. */
function specWithoutFiles({ file, cwd, options: { env } }: Context): Promise<Spec> {
  return loadSpec(file, { cwd, env, inspect: inspectIfThere });
}

/**
 * Gives a machine that has only a vault and its keys the CA of a backup.
 * Writes all files of the CA or none, and never beside those of another CA.
 * @returns "kept" when the records have a CA, and "absent" when neither they nor the backup have one
 * @throws like `fetchSnapshot`
 */
export async function inheritCa(spec: Spec, store: Store, backup: Backup): Promise<"kept" | "absent" | "written"> {
  if (existsSync(pkiFolder(spec))) return "kept";
  const files = await readCaKeys(store, backup);
  if (files === undefined) return "absent";
  const partial = `${pkiFolder(spec)}.part`;
  await makeRecordsFolder(spec.stateDir);
  await rm(partial, { recursive: true, force: true });
  await mkdir(partial, { mode: 0o700 });
  for (const [name, content] of Object.entries(files))
    await writeNew(join(partial, name), Buffer.from(content, "base64"));
  await syncFolder(partial);
  await rename(partial, pkiFolder(spec));
  await syncFolder(spec.stateDir);
  return "written";
}
