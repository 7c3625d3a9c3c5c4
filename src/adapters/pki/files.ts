/** Folders for private keys: only their owner can access them and the files in them. */
import { link, mkdir, readFile, rm } from "node:fs/promises";
import { dirname, join } from "node:path";
import type { Spec } from "../../cluster-file/spec.ts";
import { replaceFile, temporaryName, syncFolder, writeNew } from "../../base/files/durable-file.ts";
import { ifThere } from "../../base/files/if-there.ts";
import { readRecordFile, refuseNewerRecord } from "../../base/files/record-file.ts";
import { withFormat, type RecordKind } from "../../base/files/record-format.ts";

/** Where the authority keeps its files: `pki` in the spec's state folder. */
export const pkiFolder = (spec: Pick<Spec, "stateDir">): string => join(spec.stateDir, "pki");

export async function makeFolder(path: string): Promise<void> {
  await mkdir(path, { recursive: true, mode: 0o700 });
}

/**
 * Create a file unless it exists, and return its content. When several processes do this at once, one of them creates
 * the file and all return its content.
 */
export async function writeOnce(path: string, content: string): Promise<string> {
  const temporary = temporaryName(path);
  try {
    await writeNew(temporary, content);
    await link(temporary, path);
  } catch (error) {
    if (!hasCode(error, "EEXIST")) throw error;
  } finally {
    await rm(temporary, { force: true });
  }
  await syncFolder(dirname(path));
  return readFile(path, "utf8");
}

/** A text file, or undefined when there is none. */
export const readIfThere = (path: string): Promise<string | undefined> => ifThere(readFile(path, "utf8"));

/** Read a JSON record of `pki`, or undefined when there is none. Synchronous: every check of a host needs records. */
export function readRecord(folder: string, name: RecordKind): unknown {
  return readRecordFile(name, join(folder, name))?.value;
}

export async function writeRecord(folder: string, name: RecordKind, record: object): Promise<void> {
  await makeFolder(folder);
  refuseNewerRecord(name, join(folder, name));
  await replaceFile(join(folder, name), `${JSON.stringify(withFormat(name, record), undefined, 2)}\n`);
}

export const hasCode = (error: unknown, ...codes: string[]): boolean =>
  error instanceof Error && "code" in error && codes.includes(String(error.code));
