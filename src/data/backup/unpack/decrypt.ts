/** Decrypts a file that is encrypted with age into the work folder. */
import { createReadStream } from "node:fs";
import { stat } from "node:fs/promises";
import { dirname } from "node:path";
import { keyFilesIn } from "../../../adapters/records/snapshot-keys.js";
import { QuorateError } from "../../../base/errors/errors.js";
import { backupDefaults } from "../../../cluster-file/backup-spec.js";
import { ageKeys } from "../age-keys.js";
import { decrypted } from "../age-payload.js";
import type { StoreOptions } from "../store.js";
import type { Extraction } from "./extract.js";
import { Unusable, type FoundFile } from "./found-file.js";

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
