/**
 * The paths of the keys that open the encrypted snapshots of a directory, in a file beside them. So every command that
 * takes a snapshot file reads them, also one that reads no cluster file.
 */
import { readFile } from "node:fs/promises";
import { join, relative, resolve } from "node:path";
import * as z from "zod/mini";
import { replaceFile } from "../../base/files/durable-file.ts";
import { ifThere } from "../../base/files/if-there.ts";
import { parseRecord, recordText } from "../../base/files/record-format.ts";
import type { KeyFiles } from "./ledger.ts";

const fileName = "quorate-key-paths.json";
const shape = z.object({ identities: z.optional(z.array(z.string())), passphraseFile: z.optional(z.string()) });

const mapped = ({ identities, passphraseFile }: KeyFiles, change: (path: string) => string): KeyFiles => ({
  identities: identities?.map(change),
  passphraseFile: passphraseFile && change(passphraseFile),
});

/** Paths are relative, so that they stay right when the records move together with the keys. */
export function recordKeyFiles(folder: string, files: KeyFiles): Promise<void> {
  const paths = mapped(files, (path) => relative(folder, path));
  return replaceFile(join(folder, fileName), recordText(fileName, paths));
}

/** @returns absolute paths; none for any other directory */
export async function keyFilesIn(folder: string): Promise<KeyFiles> {
  const file = join(folder, fileName);
  const { value } = parseRecord(fileName, (await ifThere(readFile(file, "utf8"))) ?? "", file);
  return mapped(shape.safeParse(value).data ?? {}, (path) => resolve(folder, path));
}
