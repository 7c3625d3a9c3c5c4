/** Earlier releases copied supplied certificate files into the records as they were, with any key that was in them. */
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { ifThere } from "../../base/files/if-there.ts";
import { readRecord, writeRecord } from "./files.ts";
import { isCertificate, replaceSet } from "./sets.ts";
import { countKeys, withoutStrayContent } from "./supplied-pem.ts";

/**
 * Take private keys out of the certificate files that quorate has stored. A killed run is completed by the next.
 * @param folder the authority's folder, `pki`
 * @returns whether there were any
 */
export async function removeStrayKeys(folder: string): Promise<boolean> {
  const owners = [
    join(folder, "client"),
    ...(await foldersIn(join(folder, "members"))),
    ...(await foldersIn(join(folder, "clients"))),
  ];
  let found = await cleanCaRecord(folder);
  for (const owner of owners) {
    for (const set of await foldersIn(owner)) found = (await cleanSet(set)) || found;
  }
  return found;
}

async function cleanCaRecord(folder: string): Promise<boolean> {
  const record = readRecord(folder, "cas.json") as { readonly trusted: string } | undefined;
  if (record === undefined || countKeys(record.trusted) === 0) return false;
  await writeRecord(folder, "cas.json", { ...record, trusted: withoutStrayContent(record.trusted, "cas.json") });
  return true;
}

async function cleanSet(set: string): Promise<boolean> {
  const files: Record<string, string> = {};
  for (const name of (await ifThere(readdir(set))) ?? []) {
    const text = await ifThere(readFile(join(set, name), "utf8"));
    // Another run has just replaced the set.
    if (text === undefined) return false;
    files[name] = text;
  }
  if (!Object.entries(files).some(([name, text]) => isCertificate(name) && countKeys(text) > 0)) return false;
  await replaceSet(set, files);
  return true;
}

/** Paths of the folders in a folder, without links and without the incomplete ones of killed processes. */
async function foldersIn(folder: string): Promise<string[]> {
  const entries = (await ifThere(readdir(folder, { withFileTypes: true }))) ?? [];
  return entries
    .filter((entry) => entry.isDirectory() && !entry.name.startsWith("."))
    .map(({ name }) => join(folder, name));
}

export const strayKeysWarning =
  "certificate files in the records held a private key, which is now removed; copies that were handed out still have it, so change the CA if it was the CA's key";
