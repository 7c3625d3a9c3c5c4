/**
 * A pin is set and ended by signed documents beside the backup, of which the highest number counts in all vaults.
 * Nothing is removed, so that works under Object Lock. A vault that misses the end of a pin keeps its copy pinned once
 * the others have pruned theirs, which errs on the side of the data.
 */
import * as z from "zod/mini";
import type { ReadableVault, VaultObject } from "../../adapters/vault/vault.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import type { Backup, Copy, Pin, PinRecord } from "./backup.ts";
import { asFailure, problemIn, type VaultProblem } from "./failure.ts";
import { isLabel } from "./label.ts";
import { folderOf } from "./names.ts";
import { noteChanged } from "./notes.ts";
import { signingFor } from "./owner.ts";
import { readSigned, writeSigned } from "./signed.ts";
import type { Store } from "./store.ts";

const pinShape = z.object({ label: z.optional(z.string().check(z.refine(isLabel))) });

/** Of two at once, the one that keeps the backup wins. */
const latestFirst = (a: PinRecord, b: PinRecord): number =>
  b.number - a.number || Number(b.isPinned) - Number(a.isPinned);

export function listedRecords(objects: readonly VaultObject[]): PinRecord[] {
  const records = objects.flatMap(({ name }) => {
    const [, kind, number] = /\/(pin|unpin)-([1-9]\d{0,14})\.jsonl$/.exec(name) ?? [];
    return kind === undefined ? [] : [{ name, number: Number(number), isPinned: kind === "pin" }];
  });
  return records.sort(latestFirst);
}

/**
 * Whoever has set a pin, it keeps the backup. Only a trusted key gives it a label, or ends it.
 * @param objects of one backup @throws QuorateError E_VAULT
 */
export async function readPinRecord(
  store: Store,
  vault: ReadableVault,
  objects: readonly VaultObject[],
): Promise<PinRecord | undefined> {
  for (const record of listedRecords(objects)) {
    const content = await readSigned(store, vault, record.name, pinShape).catch(asFailure);
    if (!(content instanceof QuorateError)) return { ...record, ...content };
    if (content.code === "E_VAULT") throw content;
    if (record.isPinned) return record;
  }
  return undefined;
}

export const lastPinRecord = (copies: readonly Copy[]): PinRecord | undefined =>
  copies.flatMap(({ pinRecord }) => pinRecord ?? []).sort(latestFirst)[0];

export function withPin(backup: Backup): Backup {
  const record = lastPinRecord(backup.copies);
  return record?.isPinned === true ? { ...backup, pin: { label: record.label } } : backup;
}

export interface PinWritten {
  /** The URLs of the vaults that have the change. */
  readonly vaults: readonly string[];
  readonly problems: readonly VaultProblem[];
}

/** @param pin undefined ends it @param now milliseconds since the epoch */
export async function writePin(store: Store, backup: Backup, pin: Pin | undefined, now: number): Promise<PinWritten> {
  const [last] = listedRecords(backup.copies.flatMap(({ objects }) => objects));
  // The clock puts it after the records of a vault that cannot be read now.
  const number = Math.max((last?.number ?? 0) + 1, Math.floor(now / 1000));
  const name = `${folderOf(backup.name)}${pin === undefined ? "unpin" : "pin"}-${number}.jsonl`;
  const vaults: string[] = [];
  const problems: VaultProblem[] = [];
  for (const { vault } of backup.copies) {
    const failure = await writeSigned(signingFor(store, backup.manifest), vault, name, pin ?? {}).catch(asFailure);
    if (failure === undefined) vaults.push(vault.url);
    else problems.push(problemIn(vault, failure));
  }
  await noteChanged(store);
  return { vaults, problems };
}
