/** Gives a machine that has only a vault and its keys the CA of a backup. */
import { existsSync } from "node:fs";
import { mkdir, rename, rm } from "node:fs/promises";
import { join } from "node:path";
import type { Backup } from "../../data/backup/backup.js";
import { readCaKeys } from "../../data/backup/fetch.js";
import type { Store } from "../../data/backup/store.js";
import type { Spec } from "../../cluster-file/spec.js";
import { makeRecordsFolder, syncFolder, writeNew } from "../../base/files/durable-file.js";
import { pkiFolder } from "../../adapters/pki/files.js";

/**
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
