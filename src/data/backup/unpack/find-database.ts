/** Chooses the database in the input, and checks it as far as the caller asks. Nothing is written but unpacked files. */
import { stat } from "node:fs/promises";
import { join } from "node:path";
import { DamagedDatabase } from "../../../adapters/etcd/database/bolt-meta.ts";
import { digestBytes, endsWithDigest } from "../../../base/files/snapshot-digest.ts";
import { chooseDatabase, describeDamage, type ChosenDatabase, type Mend } from "./choose-database.ts";
import type { MemberData } from "./data-folder.ts";
import { checkDatabase, type CheckedDatabase } from "./database-file.ts";
import { Extraction, unpackLimits, type UnpackLimits } from "./extract.ts";
import { findContent } from "./find-content.ts";
import { Unusable, type FoundFile } from "./found-file.ts";
import { nameOfInput, type InputAccess } from "./input.ts";

export interface Demands extends InputAccess {
  /** digest: only a file with etcd's digest. copy: also a database that never had one. any: also a wrong digest. */
  readonly accepts: "digest" | "copy" | "any";
  /** The digest of a longer file is not computed, and its pages are left to the caller. No limit by default. */
  readonly hashedBytes?: number | undefined;
  /** For a data directory whose database has lost pages. Its result is used only with `accepts: "any"`. */
  readonly mend?: Mend | undefined;
  readonly limits?: UnpackLimits | undefined;
}

export interface FoundDatabase {
  readonly file: FoundFile;
  /** Such as "the snapshot a.db" or "the data folder in a.tar.gz". */
  readonly title: string;
  readonly notes: readonly string[];
  /** Present when the file has no valid digest, so that its pages were checked. */
  readonly checked?: CheckedDatabase;
}

/** @param folder an empty work folder @throws Unusable; errors of the file system */
export async function findDatabase(input: string, folder: string, demands: Demands): Promise<FoundDatabase> {
  const extraction = new Extraction(folder, demands.limits ?? unpackLimits);
  const { content, isPacked, notes } = await findContent(input, extraction, demands);
  const titled = (kind: string): string => `the ${kind} ${isPacked ? "in " : ""}${nameOfInput(input)}`;
  const isFile = "path" in content;
  const single = isFile ? content : onlyDatabase(content);
  if (single !== undefined) {
    const { size } = await stat(single.path);
    const snapshot = { file: single, title: titled("snapshot"), notes };
    if (size % 512 === digestBytes && size > (demands.hashedBytes ?? Infinity))
      return { ...snapshot, notes: [notHashed, ...(demands.accepts === "any" ? [] : [howToHash]), ...notes] };
    const onHashed = (done: number): void => demands.progress?.(done, size, "checking the SHA-256");
    // A file of whole pages has no digest, and need not be read for it.
    if (size % 512 !== 0 && (await endsWithDigest(single.path, onHashed))) return snapshot;
  }
  const mending = demands.mend && {
    mend: demands.mend,
    to: join(folder, "mended"),
    isAllowed: demands.accepts === "any",
  };
  const { database, notes: ownNotes } = isFile ? await checkFile(content) : await chooseDatabase(content, mending);
  return {
    file: database.file,
    title: titled(isFile ? "database" : "data directory"),
    notes: [withoutDigest(database, demands), ...ownNotes, ...notes],
    checked: database,
  };
}

const notHashed = "the SHA-256 was not checked, so a changed value would not be noticed";
const howToHash = "--check-hash checks it in a file of this size too";

/** @returns the note for the operator @throws Unusable when such a database is not accepted */
function withoutDigest({ hasDigestBytes, isCut, unchecked }: CheckedDatabase, { accepts }: Demands): string {
  if (isCut) {
    const risk = "no digest confirms it, so a changed byte in a key or value would not be noticed";
    if (accepts === "any") return `the database is cut, but has every page that is in use; ${risk}`;
    throw new Unusable("is cut, but has every page that is in use", `add --skip-hash-check to use it; ${risk}`);
  }
  const [lack, risk] = hasDigestBytes
    ? ["does not end with its SHA-256", "it has changed since it was saved, so keys or values may be wrong"]
    : ["has no SHA-256 of etcd, as a copied database", "a changed byte in a key or value would not be noticed"];
  const checked =
    unchecked === undefined ? "its pages are in order" : `only its keys could be checked, as ${unchecked}`;
  if (accepts === "digest" || (accepts === "copy" && hasDigestBytes))
    throw new Unusable(`${lack}; ${checked}`, `add --skip-hash-check to use it; ${risk}`);
  return `no digest confirms the database; ${checked}, but ${risk}`;
}

/** A snapshot may have been given the name `db`. */
const onlyDatabase = ({ database, pending, segments }: MemberData): FoundFile | undefined =>
  pending.length + segments.length === 0 ? database : undefined;

async function checkFile(file: FoundFile): Promise<ChosenDatabase> {
  const database = await checkDatabase(file);
  if (database instanceof DamagedDatabase) throw new Unusable(describeDamage(database));
  const hint = "a member's log may have later writes than its database; name the whole data directory to see them";
  return { database, notes: database.hasDigestBytes ? [] : [hint] };
}
