/** Finds the database or the member's data in a file, a folder or an archive. */
import { readdir, stat } from "node:fs/promises";
import { basename, dirname } from "node:path";
import { isEncrypted } from "../../../base/files/first-bytes.ts";
import { filesOfFolder, memberDataIn, type MemberData } from "./data-folder.ts";
import type { Extraction } from "./extract.ts";
import { describeOther, formOf } from "./form.ts";
import { listed, readHead, Unusable, type FoundFile } from "./found-file.ts";
import { isUrl, type InputAccess } from "./input.ts";
import { laterChangesNotes } from "./later-changes.ts";

export interface Content {
  readonly content: FoundFile | MemberData;
  readonly isPacked: boolean;
  readonly notes: readonly string[];
}

/** @throws Unusable; QuorateError E_VAULT, E_BACKUP_KEY; errors of the file system */
export async function findContent(input: string, extraction: Extraction, access: InputAccess = {}): Promise<Content> {
  if (isUrl(input)) {
    const { file, notes } = await (await import("./download.ts")).download(input, extraction, access);
    return findInFile(file, notes, extraction, access);
  }
  const found = await stat(input);
  if (found.isDirectory()) {
    const content = memberDataIn(await filesOfFolder(input));
    if (content === undefined) throw new Unusable("has no member/snap/db", "name a member's data directory, or a file");
    return { content, isPacked: false, notes: [] };
  }
  if (!found.isFile())
    throw new Unusable("is neither a regular file nor a directory", "save its content to a file first");
  const head = await readHead(input);
  const file = { name: basename(input), path: input, form: await formOf(head), at: found.mtimeMs, isCopy: false };
  return findInFile(file, await laterChangesNotes(file.name, () => readdir(dirname(input))), extraction, access);
}

async function findInFile(
  given: FoundFile,
  notes: readonly string[],
  extraction: Extraction,
  { keys }: InputAccess,
): Promise<Content> {
  const isSealed = isEncrypted(await readHead(given.path));
  const file = isSealed ? await (await import("./decrypt.ts")).decrypt(given, extraction, keys) : given;
  if (file.form === "database") return { content: file, isPacked: isSealed, notes };
  if (file.form !== "other") {
    const found = await findInArchive(file, extraction);
    return { ...found, notes: [...notes, ...found.notes] };
  }
  const head = await readHead(file.path);
  const other = await describeOther(head);
  if (other !== undefined) throw new Unusable(`is ${other}, which quorate does not read`, "unpack it first");
  throw new Unusable(head.length === 0 ? "is empty" : "is no snapshot, etcd database, gz, zip or tar");
}

async function findInArchive(archive: FoundFile, extraction: Extraction): Promise<Content> {
  const files = await extraction.extract(archive);
  const databases = files.filter(({ form }) => form === "database");
  const member = memberDataIn(files);
  if (member !== undefined) {
    const unused = databases.filter((file) => file !== member.database && !member.pending.includes(file));
    const notes = unused.length === 0 ? [] : [`not used: ${listed(unused.map(({ name }) => name))}`];
    return { content: member, isPacked: true, notes };
  }
  const candidates = databases.length > 0 ? databases : files.filter(({ form }) => form !== "other");
  const [only, ...others] = candidates;
  if (only === undefined) throw new Unusable("holds no snapshot, etcd database or data directory");
  if (others.length > 0)
    throw new Unusable(`holds several: ${listed(candidates.map(({ name }) => name))}`, "unpack it, and name one");
  return only.form === "database" ? { content: only, isPacked: true, notes: [] } : findInArchive(only, extraction);
}
