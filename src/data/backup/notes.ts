/** This machine's notes about its own backups. A vault cannot change them. */
import { readdir, rm } from "node:fs/promises";
import { hostname } from "node:os";
import { join } from "node:path";
import { digestOf } from "../../base/files/digest.js";
import { swapFile } from "../../base/files/durable-file.js";
import { ifThere } from "../../base/files/if-there.js";
import { processRuns } from "../../base/files/process-runs.js";
import { makeFolder, readIfThere } from "../../adapters/pki/files.js";
import type { Vault } from "../../adapters/vault/vault.js";
import { isBackupName } from "./names.js";
import type { Store } from "./store.js";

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
