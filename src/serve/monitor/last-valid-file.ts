/** The last valid text of each cluster file, so that a restart does not end the observation while the file is invalid. */
import { existsSync } from "node:fs";
import { mkdir, rm } from "node:fs/promises";
import { dirname, join } from "node:path";
import * as z from "zod/mini";
import { asHealed } from "../../adapters/records/healing.ts";
import type { FileState } from "../../cluster-file/file-context.ts";
import { readConnectionText } from "../../cluster-file/load-connection.ts";
import { digestOf } from "../../base/files/digest.ts";
import { replaceFile } from "../../base/files/durable-file.ts";
import { readRecordFile, refuseNewerRecord } from "../../base/files/record-file.ts";
import { recordText } from "../../base/files/record-format.ts";
import { fileWords, type ClusterFile } from "./cluster-files.ts";
import type { MonitorOptions } from "./monitor.ts";

const kind = "last valid cluster file";

const fileState = z.union([
  z.object({ kind: z.literal("missing") }),
  z.object({ kind: z.literal("unreadable"), why: z.string() }),
  z.object({ kind: z.enum(["file", "folder"]), worldWritable: z.boolean() }),
]);
const shape = z.object({ text: z.string(), named: z.record(z.string(), fileState) });

const pathOf = (stateDir: string, file: string): string => join(stateDir, "last-valid", `${digestOf(file)}.json`);

export const hasLastValid = (stateDir: string, file: string): boolean => existsSync(pathOf(stateDir, file));

/** @returns undefined when none was kept @throws Error when it cannot be used */
export function readLastValid(
  file: string,
  { stateDir, cwd, env }: Pick<MonitorOptions, "stateDir" | "cwd" | "env">,
): ClusterFile | undefined {
  const path = pathOf(stateDir, file);
  const record = readRecordFile(kind, path);
  if (record === undefined) return undefined;
  const { data } = shape.safeParse(record.value);
  if (data === undefined) throw new Error(`${path} is damaged`);
  const { text, named } = data;
  // A file that it names may be what makes it invalid now.
  const inspect = (one: string): FileState => named[one] ?? { kind: "missing" };
  const { connection } = readConnectionText(text, { file, cwd, env, inspect });
  return { text, named, connection: asHealed({ ...connection, words: fileWords(file, cwd) }) };
}

export async function writeLastValid(stateDir: string, file: string, { text, named }: ClusterFile): Promise<void> {
  const path = pathOf(stateDir, file);
  await mkdir(dirname(path), { recursive: true, mode: 0o700 });
  refuseNewerRecord(kind, path);
  await replaceFile(path, recordText(kind, { file, text, named }));
}

export const removeLastValid = (stateDir: string, file: string): Promise<void> =>
  rm(pathOf(stateDir, file), { force: true });
