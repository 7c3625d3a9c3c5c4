/** The folder that is copied to a client's hosts. */
import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { issuedClients } from "../../../adapters/pki/issued-clients.js";
import { replaceFile } from "../../../base/files/durable-file.js";
import { entryPattern, ignoreInGit } from "../../../base/files/git-ignore.js";
import type { Spec } from "../../../cluster-file/spec.js";
import { demandOwn } from "../../run/own-files.js";
import { hasNotice } from "../../../base/files/notice.js";
import type { TlsFiles } from "../../../cluster-file/clients/every-kind.js";

export interface FolderFile {
  readonly name: string;
  readonly text: string;
  readonly isSecret: boolean;
}

/**
 * PEM has no place for a notice. So a certificate is quorate's if the records have it, a key if its certificate is, and
 * the CA's file if the settings beside it are.
 * @param files absolute paths @param trusted what the CA's file is to contain @throws QuorateError E_EXPORT
 */
export async function demandOwnFolder(
  spec: Spec,
  files: Partial<TlsFiles> & { readonly settings: string },
  trusted: string | undefined,
): Promise<void> {
  const hasSettings = await demandOwn(files.settings, hasNotice);
  if (files.ca !== undefined) await demandOwn(files.ca, (text) => hasSettings || text === trusted);
  if (files.cert === undefined || files.key === undefined) return;
  const issued = await issuedClients(spec);
  const hasCert = await demandOwn(files.cert, (text) => issued.some(({ cert }) => cert === text));
  await demandOwn(files.key, () => hasCert);
}

/** A new folder is private. The files are kept out of version control. @returns absolute paths */
export async function writeFolder(folder: string, files: readonly FolderFile[]): Promise<string[]> {
  await mkdir(folder, { recursive: true, mode: 0o700 });
  await ignoreInGit(
    folder,
    files.map(({ name }) => entryPattern(name)),
  );
  for (const { name, text, isSecret } of files) await replaceFile(join(folder, name), text, isSecret ? 0o600 : 0o644);
  return files.map(({ name }) => join(folder, name));
}
