/** Turns whatever holds an etcd database into a snapshot file. The input is only read. */
import { mkdtemp, readdir, rm } from "node:fs/promises";
import { join } from "node:path";
import { makeSnapshot } from "./database-file.ts";
import type { UnpackLimits } from "./extract.ts";
import { findDatabase } from "./find-database.ts";
import { explained, type InputErrorCode } from "./explained.ts";
import type { InputAccess } from "./input.ts";

export interface UnpackOptions extends InputAccess {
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
 * @param input path or URL of a snapshot, a copy of `member/snap/db`, a data folder, or a gz, zip or tar of these
 * @param folder a private work folder, which the caller removes
 * @param code of the errors
 * @throws QuorateError with that code
 */
export async function unpackSnapshot(
  input: string,
  folder: string,
  options: UnpackOptions = {},
  code: InputErrorCode = "E_RESTORE_SOURCE",
): Promise<UnpackedSnapshot> {
  const own = await mkdtemp(join(folder, "unpacked-"));
  let kept: string | undefined;
  try {
    const snapshot = await snapshotOf(input, own, options);
    kept = snapshot.file;
    return snapshot;
  } catch (error) {
    throw explained(error, input, code);
  } finally {
    for (const name of await readdir(own)) if (join(own, name) !== kept) await rm(join(own, name));
  }
}

async function snapshotOf(input: string, folder: string, options: UnpackOptions): Promise<UnpackedSnapshot> {
  const accepts = options.skipHashCheck === true ? "any" : "digest";
  const { file, title, notes, checked } = await findDatabase(input, folder, { ...options, accepts });
  const path = checked === undefined ? file.path : await makeSnapshot(checked, folder, join(folder, "snapshot.db"));
  return { file: path, title, at: file.at, notes };
}
