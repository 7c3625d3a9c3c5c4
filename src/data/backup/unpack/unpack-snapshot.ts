/** Turns whatever holds an etcd database into a snapshot file. The input is only read. */
import { mkdtemp, readdir, rm, stat } from "node:fs/promises";
import { basename, join } from "node:path";
import { QuorateError } from "../../../base/errors/errors.js";
import { DamagedDatabase } from "../../../adapters/etcd/database/bolt-meta.js";
import { endsWithDigest } from "../../../base/files/snapshot-digest.js";
import { chooseDatabase, describeDamage, type ChosenDatabase } from "./choose-database.js";
import { filesOfFolder, memberDataIn, type MemberData } from "./data-folder.js";
import { checkDatabase, makeSnapshot } from "./database-file.js";
import { Extraction, unpackLimits, type UnpackLimits } from "./extract.js";
import { describeOther, formOf } from "./form.js";
import { listed, readHead, Unusable, type FoundFile } from "./found-file.js";

export interface UnpackOptions {
  /** Accept a database whose pages are in order, although etcd's digest is missing or wrong. */
  readonly skipHashCheck?: boolean | undefined;
  readonly limits?: UnpackLimits;
}

export interface UnpackedSnapshot {
  /** A snapshot that ends with its SHA-256: the input itself, or a file below the work folder. */
  readonly file: string;
  /** Such as "the snapshot a.db" or "the data folder in a.tar.gz". */
  readonly title: string;
  /** When the database was last written, by the time of its file; milliseconds since the epoch. */
  readonly at: number;
  /** What the operator has to know before relying on it, one sentence each. */
  readonly notes: readonly string[];
}

/**
 * @param input absolute path of a snapshot, a copy of `member/snap/db`, a data folder, or a gz, zip or tar of these
 * @param folder a private work folder, which the caller removes
 * @throws QuorateError E_RESTORE_SOURCE
 */
export async function unpackSnapshot(
  input: string,
  folder: string,
  options: UnpackOptions = {},
): Promise<UnpackedSnapshot> {
  const own = await mkdtemp(join(folder, "unpacked-"));
  let kept: string | undefined;
  try {
    const snapshot = await snapshotOf(input, own, options);
    kept = snapshot.file;
    return snapshot;
  } catch (error) {
    throw explained(error, input);
  } finally {
    for (const name of await readdir(own)) if (join(own, name) !== kept) await rm(join(own, name));
  }
}

async function snapshotOf(input: string, folder: string, options: UnpackOptions): Promise<UnpackedSnapshot> {
  const { content, isPacked, notes } = await findContent(input, new Extraction(folder, options.limits ?? unpackLimits));
  const titled = (kind: string): string => `the ${kind} ${isPacked ? "in " : ""}${basename(input)}`;
  const isFile = "path" in content;
  const single = isFile ? content : onlyDatabase(content);
  if (single !== undefined && (await hasDigest(single)))
    return { file: single.path, title: titled("snapshot"), at: single.at, notes };
  const chosen = isFile ? await checkFile(content) : await chooseDatabase(content);
  const { hasDigestBytes, unchecked, file } = chosen.database;
  const [lack, risk] = hasDigestBytes
    ? ["does not end with its SHA-256", "it has changed since it was saved, so keys or values may be wrong"]
    : ["has no SHA-256 of etcd, as a copied database", "a changed byte in a key or value would not be noticed"];
  const checked =
    unchecked === undefined ? "its pages are in order" : `only its keys could be checked, as ${unchecked}`;
  if (options.skipHashCheck !== true)
    throw new Unusable(`${lack}; ${checked}`, `add --skip-hash-check to use it; ${risk}`);
  return {
    file: await makeSnapshot(chosen.database, folder, join(folder, "snapshot.db")),
    title: titled(isFile ? "database" : "data folder"),
    at: file.at,
    notes: [`no digest confirms the database; ${checked}, but ${risk}`, ...chosen.notes, ...notes],
  };
}

interface Content {
  readonly content: FoundFile | MemberData;
  readonly isPacked: boolean;
  readonly notes: readonly string[];
}

async function findContent(input: string, extraction: Extraction): Promise<Content> {
  const found = await stat(input);
  if (found.isDirectory()) {
    const content = memberDataIn(await filesOfFolder(input));
    if (content === undefined) throw new Unusable("has no member/snap/db", "name a member's data folder, or a file");
    return { content, isPacked: false, notes: [] };
  }
  if (!found.isFile()) throw new Unusable("is neither a regular file nor a folder", "save its content to a file first");
  const head = await readHead(input);
  const file = { name: basename(input), path: input, form: formOf(head), at: found.mtimeMs, isCopy: false };
  if (file.form === "database") return { content: file, isPacked: false, notes: [] };
  if (file.form !== "other") return findInArchive(file, extraction);
  const other = describeOther(head);
  if (other !== undefined) throw new Unusable(`${other}, which quorate does not read`, "unpack it first");
  throw new Unusable(found.size === 0 ? "is empty" : "is no snapshot, etcd database, gz, zip or tar");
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
  if (only === undefined) throw new Unusable("holds no snapshot, etcd database or data folder");
  if (others.length > 0)
    throw new Unusable(`holds several: ${listed(candidates.map(({ name }) => name))}`, "unpack it, and name one");
  return only.form === "database" ? { content: only, isPacked: true, notes: [] } : findInArchive(only, extraction);
}

/** A snapshot may have been given the name `db`. */
const onlyDatabase = ({ database, pending, segments }: MemberData): FoundFile | undefined =>
  pending.length + segments.length === 0 ? database : undefined;

/** A file of whole pages has no digest, and need not be read for it. */
const hasDigest = async ({ path }: FoundFile): Promise<boolean> =>
  (await stat(path)).size % 512 !== 0 && (await endsWithDigest(path));

async function checkFile(file: FoundFile): Promise<ChosenDatabase> {
  const database = await checkDatabase(file);
  if (database instanceof DamagedDatabase) throw new Unusable(describeDamage(database));
  const hint = "a member's log may have later writes than its database; name the whole data folder to see them";
  return { database, notes: database.hasDigestBytes ? [] : [hint] };
}

function explained(error: unknown, input: string): unknown {
  if (error instanceof Unusable) return error.about(input);
  if (!(error instanceof Error && "syscall" in error)) return error;
  const { code, path = input } = error as NodeJS.ErrnoException;
  if (code === "ENOENT" && path === input) return new QuorateError("E_RESTORE_SOURCE", `there is no file ${input}`);
  const next =
    code === "ENOSPC" ? "set TMPDIR to a folder with more room" : "give this user access to it, or to a copy";
  return new QuorateError("E_RESTORE_SOURCE", `${path} cannot be used (${code ?? "unknown"})`, { next, cause: error });
}
