/** This machine's notes about its own backups. A vault cannot change them. */
import { readdir, rm } from "node:fs/promises";
import { hostname } from "node:os";
import { join } from "node:path";
import { digestOf } from "../../base/files/digest.ts";
import { swapFile } from "../../base/files/durable-file.ts";
import { ifThere } from "../../base/files/if-there.ts";
import { processRuns } from "../../base/files/process-runs.ts";
import { makeFolder, readIfThere } from "../../adapters/pki/files.ts";
import type { Vault } from "../../adapters/vault/vault.ts";
import { isBackupName } from "./names.ts";
import type { Store } from "./store.ts";

async function note({ records }: Store, name: string, text: string): Promise<void> {
  if (records === undefined) return;
  await makeFolder(records);
  await swapFile(join(records, name), text);
}

const newestNote = ({ url }: Vault): string => `newest-${digestOf(url)}`;

/** The last backup that this machine has stored in a vault. It reveals a vault that shows an earlier state. */
export async function lastStored({ records }: Store, vault: Vault): Promise<string | undefined> {
  const name = records && (await readIfThere(join(records, newestNote(vault))));
  return name !== undefined && isBackupName(name) ? name : undefined;
}

export const noteStored = (store: Store, vault: Vault, name: string): Promise<void> =>
  note(store, newestNote(vault), name);

export const noteBegun = (store: Store, name: string): Promise<void> =>
  note(store, name, `${hostname()} ${process.pid}`);

export async function noteEnded({ records }: Store, name: string): Promise<void> {
  if (records !== undefined) await rm(join(records, name), { force: true });
}

/** Backups that were begun on this machine by a process that no longer exists. */
export async function abandoned({ records }: Store): Promise<string[]> {
  if (records === undefined) return [];
  const found: string[] = [];
  for (const name of ((await ifThere(readdir(records))) ?? []).filter(isBackupName)) {
    const [machine, pid] = (await readIfThere(join(records, name)))?.split(" ") ?? [];
    if (machine === hostname() && !processRuns(Number(pid))) found.push(name);
  }
  return found;
}

/** `serve` sees the directory of the notes change, and reads the older backups again. Nothing depends on it. */
export const noteChanged = (store: Store): Promise<void> => note(store, "changed", "").catch(() => undefined);

const fillNote = ({ url }: Vault): string => `filling-${digestOf(url)}`;

/** A full disk must not hold back the copies. Without the note, the next backup continues them. */
export async function noteFill(store: Store, vault: Vault, state: "begun" | "ended"): Promise<void> {
  const noting = state === "begun" ? note(store, fillNote(vault), "") : noteEnded(store, fillNote(vault));
  await noting.catch(() => undefined);
}

/** @returns the URLs of the locations that this machine's schedule has begun to fill, and has not filled */
export async function unfilled({ records, vaults }: Store): Promise<string[]> {
  if (records === undefined || vaults.length < 2) return [];
  const notes = (await ifThere(readdir(records))) ?? [];
  return vaults.filter((vault) => notes.includes(fillNote(vault))).map(({ url }) => url);
}
