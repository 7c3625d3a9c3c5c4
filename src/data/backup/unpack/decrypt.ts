/** Decrypts a file that is encrypted with age into the work folder. */
import { createReadStream } from "node:fs";
import { stat } from "node:fs/promises";
import { dirname } from "node:path";
import { keyFilesIn } from "../../../adapters/records/snapshot-keys.ts";
import { QuorateError } from "../../../base/errors/errors.ts";
import { backupDefaults } from "../../../cluster-file/backup-spec.ts";
import { ageKeys } from "../age-keys.ts";
import { decrypted } from "../age-payload.ts";
import type { StoreOptions } from "../store.ts";
import type { Extraction } from "./extract.ts";
import { Unusable, type FoundFile } from "./found-file.ts";

/** @throws Unusable; QuorateError E_BACKUP_KEY */
export async function decrypt(
  { name, path, at }: FoundFile,
  extraction: Extraction,
  keys: StoreOptions = {},
): Promise<FoundFile> {
  const { size } = await stat(path);
  const recorded = await keyFilesIn(dirname(path));
  const { identities = recorded.identities, passphraseFile = recorded.passphraseFile } = keys;
  const file = createReadStream(path, { highWaterMark: 1 << 20 });
  try {
    const plain = decrypted(file, ageKeys({ ...backupDefaults, to: [] }, { ...keys, identities, passphraseFile }));
    return await extraction.save({ name: name.replace(/\.age$/, ""), at, size }, plain);
  } catch (error) {
    if (!(error instanceof Error) || error instanceof QuorateError || error instanceof Unusable || "syscall" in error)
      throw error;
    throw new Unusable("is cut or damaged, and cannot be decrypted");
  } finally {
    file.destroy();
  }
}
