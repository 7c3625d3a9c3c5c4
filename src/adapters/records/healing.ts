/**
 * What healing keeps in the records of a cluster, where every verb finds it: its replacements, and its pause. Whoever
 * reads the cluster file applies the replacements to the spec, and the jobs that apply the file refuse until it agrees.
 */
import { rm } from "node:fs/promises";
import { join } from "node:path";
import * as z from "zod/mini";
import { QuorateError } from "../../base/errors/errors.ts";
import { makeRecordsFolder, replaceFile, syncFolder } from "../../base/files/durable-file.ts";
import { readRecordFile, refuseNewerRecord } from "../../base/files/record-file.ts";
import { recordText } from "../../base/files/record-format.ts";
import { specBehind, type Connection } from "../../cluster-file/connection.ts";
import { withReplacements, type Replacement } from "../../cluster-file/replacements.ts";
import type { Spec } from "../../cluster-file/spec.ts";

type Kind = "replacements.json" | "paused.json";

const part = z.looseObject({});
const spareShape = z.looseObject({ name: z.string(), client: part, peer: part, host: part, paths: part });
const replacementsShape = z.array(z.object({ member: z.string(), spare: spareShape, at: z.string() }));
const pauseShape = z.object({ by: z.string(), at: z.number(), until: z.optional(z.number()) });

/** Times are milliseconds since the epoch. Without `until`, it lasts until it is resumed. */
export type Pause = z.output<typeof pauseShape>;

export const replacementsPath = (records: string): string => join(records, "replacements.json");

/** Oldest first. @throws QuorateError E_RECORD_FORMAT, E_RECORD_DAMAGED */
export const readReplacements = (records: string): readonly Replacement[] =>
  (read(records, "replacements.json", replacementsShape) as readonly Replacement[] | undefined) ?? [];

export const writeReplacements = (records: string, replacements: readonly Replacement[]): Promise<void> =>
  write(records, "replacements.json", replacements.length === 0 ? undefined : replacements);

/** The cluster as healing has left it. @throws as `readReplacements` */
export function asHealed(ofFile: Connection): Connection {
  const spec = specBehind(ofFile);
  return spec === undefined ? ofFile : withReplacements(spec, readReplacements(spec.stateDir));
}

/** Drops the replacements that the file has by now, so that the operator may go back later. @param spec from `asHealed` */
export async function forgetSettledReplacements({ stateDir, replacements = [] }: Spec): Promise<void> {
  if (replacements.length === 0 && readReplacements(stateDir).length > 0) await writeReplacements(stateDir, []);
}

/** @returns undefined when there is none; one that has run out is returned too @throws as `readReplacements` */
export const readPause = (records: string): Pause | undefined => read(records, "paused.json", pauseShape);

export const recordsOf = (connection: Connection): string | undefined =>
  specBehind(connection)?.stateDir ?? connection.records;

/** A record that cannot be read may be a pause, so it counts as one. */
export function pauseOf(connection: Connection, now: number): Pause | undefined {
  const records = recordsOf(connection);
  try {
    const pause = records === undefined ? undefined : readPause(records);
    return (pause?.until ?? Infinity) > now ? pause : undefined;
  } catch (error) {
    return { by: `a record that cannot be read (${error instanceof Error ? error.message : String(error)})`, at: 0 };
  }
}

/** @param pause undefined resumes */
export const writePause = (records: string, pause: Pause | undefined): Promise<void> =>
  write(records, "paused.json", pause);

function read(records: string, kind: "paused.json", shape: typeof pauseShape): Pause | undefined;
function read(records: string, kind: Kind, shape: z.ZodMiniType): unknown;
function read(records: string, kind: Kind, shape: z.ZodMiniType): unknown {
  const path = join(records, kind);
  const record = readRecordFile(kind, path);
  if (record === undefined) return undefined;
  const { data } = shape.safeParse(record.value);
  if (data === undefined) throw new QuorateError("E_RECORD_DAMAGED", `${path} is damaged`, { where: path });
  return data;
}

async function write(records: string, kind: Kind, value: object | undefined): Promise<void> {
  const path = join(records, kind);
  await makeRecordsFolder(records);
  refuseNewerRecord(kind, path);
  if (value !== undefined) return replaceFile(path, recordText(kind, value));
  await rm(path, { force: true });
  await syncFolder(records);
}
