/**
 * This machine's note of the last backup that it has taken of a cluster without a cluster file. Nothing else remembers
 * a location that was only named by a flag. The note has the manifest, so that no location must be asked in an outage.
 */
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import * as z from "zod/mini";
import { makeFolder } from "../../adapters/pki/files.ts";
import { swapFile } from "../../base/files/durable-file.ts";
import { jsonIn } from "../../base/files/json.ts";
import { recordFormats, recordText } from "../../base/files/record-format.ts";
import { isStale, type Backup } from "./backup.ts";
import { manifestShape } from "./manifest.ts";
import { storeWords } from "./store-words.ts";
import type { Store } from "./store.ts";
import type { TakenElsewhere } from "./taken-elsewhere.ts";

const noteName = "last-backup.json";

const noteShape = z.object({
  format: z.literal(recordFormats[noteName]),
  manifest: manifestShape,
  /** The URLs of the locations that got it. */
  locations: z.array(z.string()),
  /** The flags that named the files of its keys. */
  keyWords: z.array(z.string()),
});

export type LastTaken = Omit<z.infer<typeof noteShape>, "format">;

/** A stale copy shows nothing of the cluster's data, so the note stays as it is. */
export async function noteLastTaken({ records, keyWords }: Store, backup: Backup): Promise<void> {
  if (records === undefined || keyWords === undefined || isStale(backup)) return;
  const locations = backup.copies.map(({ vault }) => vault.url);
  const note: LastTaken = { manifest: backup.manifest, locations, keyWords: [...keyWords] };
  // The backup is stored by now, and must not fail because this machine's disk is full.
  await makeFolder(records)
    .then(() => swapFile(join(records, noteName), recordText(noteName, note)))
    .catch(() => undefined);
}

/**
 * A note that cannot be read is passed over, since it only adds to what the locations show.
 * @param recordsFolders those of the cluster's place, and of the IDs that it has had
 */
export async function readLastTaken(recordsFolders: readonly string[]): Promise<LastTaken | undefined> {
  const notes: LastTaken[] = [];
  for (const folder of recordsFolders.map((records) => join(records, "backup-notes"))) {
    // Members on machines have their notes in one directory for each ID.
    const ids = await readdir(folder).catch(() => []);
    for (const id of ["", ...ids]) {
      const note = await readNote(join(folder, id));
      if (note !== undefined) notes.push(note);
    }
  }
  return notes.toSorted((a, b) => b.manifest.takenAt.localeCompare(a.manifest.takenAt))[0];
}

const readNote = async (folder: string): Promise<LastTaken | undefined> =>
  noteShape.safeParse(jsonIn(await readFile(join(folder, noteName), "utf8").catch(() => ""))).data;

/** The flags that lead a command to the noted backup. */
export const wordsOfNote = ({ locations, keyWords }: LastTaken): string[] => [
  ...storeWords({ from: locations }),
  ...keyWords,
];

/** @returns the noted backup if the operator has named no location, and none of the store's got it */
export async function readTakenElsewhere(store: Store): Promise<TakenElsewhere | undefined> {
  if (store.records === undefined || store.keyWords === undefined || store.namedBy === "caller") return undefined;
  const note = await readNote(store.records);
  if (note === undefined || store.vaults.some(({ url }) => note.locations.includes(url))) return undefined;
  return { takenAt: note.manifest.takenAt, words: wordsOfNote(note) };
}
