/** The format version of stored records: written with each, and checked before anything else of it is read. Pure. */
import { QuorateError } from "../errors/errors.ts";
import { jsonIn } from "./json.ts";

/**
 * The newest format of each kind of record. Raise a number when an older quorate would misread the record, and keep
 * reading the older formats. A field that an older quorate may ignore needs no new format.
 */
export const recordFormats = {
  "formed.json": 1,
  "version.json": 2,
  "roster.json": 1,
  "places.json": 1,
  "unexpected.json": 1,
  "drills.json": 1,
  "rehearsals.json": 1,
  "notes.json": 1,
  "exports.json": 1,
  "clients.json": 1,
  "users.json": 2,
  "cas.json": 1,
  "peer-names.json": 1,
  "revoked.json": 1,
  "replacements.json": 1,
  "paused.json": 1,
  "shared.json": 1,
  "applied.json": 1,
  "seen.json": 1,
  "last-backup.json": 1,
  "project.json": 1,
  "quorate-key-paths.json": 1,
  journal: 1,

  "member.json": 1,
  "restore.json": 1,
  "restore.before.json": 1,
  "recovery.json": 2,
  "stops.json": 1,
  "record of a move": 1,

  "state of serve": 1,
  "last valid cluster file": 1,
  "sessions.json": 1,
  "audit.jsonl": 1,

  "manifest of binaries": 1,
  "bundle of doctor": 1,
  "record of a migration": 1,
} as const;

export type RecordKind = keyof typeof recordFormats;

export interface StoredRecord {
  /** 1 when the record names none. */
  readonly format: number;
  /** Without the field `format`; undefined when the text is not JSON. */
  readonly value: unknown;
}

/** A record as one line of JSON with its format. In a list, each entry has the format. */
export const recordText = (kind: RecordKind, value: object): string => `${JSON.stringify(withFormat(kind, value))}\n`;

export function withFormat(kind: RecordKind, value: object): object {
  const format = recordFormats[kind];
  return Array.isArray(value) ? value.map((entry: object) => ({ format, ...entry })) : { format, ...value };
}

/**
 * @param where the record's file, and its host if that is another machine
 * @throws QuorateError E_RECORD_FORMAT when a newer quorate has written it. Never treat that as an absent record.
 */
export function parseRecord(kind: RecordKind, text: string, where: string = kind): StoredRecord {
  const stored = jsonIn(text);
  const entries: readonly unknown[] = Array.isArray(stored) ? stored : [stored];
  const format = entries.reduce<number>((newest, entry) => Math.max(newest, hasFormat(entry) ? entry.format : 1), 1);
  if (format > recordFormats[kind]) {
    throw new QuorateError("E_RECORD_FORMAT", `${where} was written by a newer quorate`, {
      where,
      expected: `format ${recordFormats[kind]} or an older one`,
      found: `format ${format}`,
    });
  }
  return { format, value: Array.isArray(stored) ? stored.map(withoutFormat) : withoutFormat(stored) };
}

export const isTooNew = (error: unknown): boolean => error instanceof QuorateError && error.code === "E_RECORD_FORMAT";

/** Only a number counts: in the first format of `users.json`, `format` is the name of a user. */
const hasFormat = (value: unknown): value is { readonly format: number } =>
  typeof value === "object" && value !== null && "format" in value && typeof value.format === "number";

function withoutFormat(value: unknown): unknown {
  if (!hasFormat(value)) return value;
  const { format: _format, ...content } = value;
  return content;
}
