/** Gives a vault what it lacks of one backup. The manifest comes last, so a killed copy is no backup, and is continued. */
import type { Vault } from "../../adapters/vault/vault.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import type { Backup, Copy } from "./backup.ts";
import type { Arrived } from "./copied.ts";
import { copyDocument, copyPart, type Way } from "./copy-objects.ts";
import { asFailure } from "./failure.ts";
import type { Transfer } from "./fetch.ts";
import { folderOf, manifestOf, partsOf, proofNumbers, proofOf } from "./names.ts";
import { checkPart } from "./parts.ts";
import { lastPinRecord } from "./pins.ts";

export interface CopyChoices extends Transfer {
  /** Read a copy that the target has already, although no damage of it is known. */
  readonly rechecks?: boolean;
}

/** @param source a sound one of the backup's copies @throws like `copyPart` */
export async function copyBackup(
  backup: Backup,
  source: Copy,
  to: Vault,
  { rechecks = false, ...transfer }: CopyChoices,
): Promise<Arrived> {
  const way = { ...transfer, from: source.vault, to };
  const there = backup.copies.find(({ vault }) => vault === to);
  const [lastProof] = source.proof === undefined ? [] : proofNumbers(source.objects);
  const hasProof = lastProof !== undefined && proofNumbers(there?.objects ?? []).length === 0;
  // A result holds for this copy only if it has the same bytes.
  const needsParts = hasProof || rechecks || there === undefined || there.damage !== undefined;
  const bytes = needsParts ? await copyParts(way, backup) : 0;
  if (hasProof) await copyDocument(way, proofOf(backup.name, lastProof));
  const hasPin = await copyPin(way, backup, there);
  if (there === undefined) await copyDocument(way, manifestOf(backup.name));
  return { hasData: there === undefined || bytes > 0, bytes, hasProof, hasPin };
}

/** @returns the bytes that had to be copied */
async function copyParts(way: Way, { name, manifest }: Backup): Promise<number> {
  const { from, to, signal } = way;
  const folder = folderOf(name);
  const listed = await to.list(folder, signal);
  let bytes = 0;
  for (const part of partsOf(manifest)) {
    if (!part.name.startsWith(folder))
      throw new QuorateError("E_BACKUP_DAMAGED", `${part.name} is no part of ${name}`, { where: from.url });
    if (listed.some((object) => object.name === part.name)) {
      const failure = await checkPart(to, part, signal).catch(asFailure);
      if (failure === undefined) continue;
      if (failure.code !== "E_BACKUP_DAMAGED") throw failure;
      // Even a damaged object gives way only to one that is known to be whole.
      await checkPart(from, part, signal);
      await to.remove(part.name, signal);
    }
    // The upload of a killed copy may take the room that this one needs.
    if (bytes === 0) await to.sweep(folder, 0, signal);
    await copyPart(way, part);
    bytes += part.size;
  }
  return bytes;
}

async function copyPin(way: Way, { copies }: Backup, there: Copy | undefined): Promise<boolean> {
  const record = lastPinRecord(copies);
  const holder = copies.find(({ pinRecord }) => pinRecord === record);
  if (record === undefined || holder === undefined || there?.pinRecord?.name === record.name) return false;
  await copyDocument({ ...way, from: holder.vault }, record.name);
  return true;
}
