/** Names of backups and their objects. */
import { randomBytes } from "node:crypto";
import type { VaultObject } from "../../adapters/vault/vault.ts";
import type { Manifest, Part } from "./manifest.ts";

export const backupsFolder = "backups/";
/** Has one folder per backup, with the changes that followed it. */
export const archiveFolder = "archive/";
export const folderOf = (backup: string): string => `${backupsFolder}${backup}/`;
export const manifestOf = (backup: string): string => `${folderOf(backup)}manifest.jsonl`;
export const partsOf = ({ parts }: Manifest): Part[] => Object.values(parts).filter((part) => part !== undefined);

/** Such as 0012-20261225T0314Z-7fa3. The random end separates writers that start together. */
export function newName(number: number, now: number): string {
  const minute = new Date(now).toISOString().slice(0, 16).replaceAll(/[-:]/g, "");
  return `${String(number).padStart(4, "0")}-${minute}Z-${randomBytes(2).toString("hex")}`;
}

export const isBackupName = (text: string): boolean => /^\d{4,12}-\d{8}T\d{4}Z-[0-9a-f]{4}$/.test(text);
export const numberOf = (backup: string): number => Number.parseInt(backup, 10);
/** By the writer's clock, such as 20261225T0314Z. */
export const minuteOf = (backup: string): string => backup.split("-")[1] ?? "";
/** Only the manifests say which backup is newer: see order.ts. */
export const highestFirst = (a: string, b: string): number => numberOf(b) - numberOf(a) || b.localeCompare(a, "en");

export const proofOf = (backup: string, number: number): string => `${folderOf(backup)}proof-${number}.jsonl`;

/** The numbers of the proofs among the objects of one backup, the newest first. */
export const proofNumbers = (objects: readonly VaultObject[]): number[] =>
  objects.flatMap(({ name }) => Number(/\/proof-([1-9]\d{0,11})\.jsonl$/.exec(name)?.[1]) || []).sort((a, b) => b - a);

/** A listing of the backups or of the archive, by the name of the backup. Anything else in it is left out. */
export function byBackup(objects: readonly VaultObject[]): Map<string, VaultObject[]> {
  const found = new Map<string, VaultObject[]>();
  for (const object of objects) {
    const [, name = ""] = object.name.split("/");
    if (isBackupName(name)) found.set(name, found.get(name) ?? []);
    found.get(name)?.push(object);
  }
  return found;
}
