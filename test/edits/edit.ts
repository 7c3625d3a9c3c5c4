/** An edit of a cluster file is a set of values by their paths. */
import type { BaseName } from "./bases.ts";

export type Value = string | number | boolean | undefined | readonly Value[] | { readonly [key: string]: Value };

/** `members.*.` stands for every member, and `#` in its value for that member's number. `undefined` removes a field. */
export type Changes = Readonly<Record<string, Value>>;

export type End = "refused" | "paused" | "done";

export interface Edit {
  readonly id: string;
  readonly changes: Changes;
  /** The files that it is made in, each with the end that it must have there. */
  readonly on: Partial<Record<BaseName, End | "any">>;
  /** Harmless edits must be done in any combination. */
  readonly isHarmless?: true;
  /** Why `up` may have nothing to do and nothing to say. */
  readonly quiet?: string;
}

export interface Pair {
  readonly cert: string;
  readonly key: string;
}

interface Listener {
  readonly address?: string;
  readonly port: string;
}

export interface FileMember {
  readonly name: string;
  readonly address: string;
  readonly client: Listener;
  readonly peer: Listener;
}

export interface FileTls {
  readonly ca?: { readonly cert: string; readonly key?: string };
  readonly "peer-ca"?: Pair;
  readonly certificates?: Pair | Readonly<Record<string, Pair>>;
  readonly client?: Pair;
  readonly sans?: readonly string[];
  readonly peers?: string;
  readonly "peer-name"?: string;
  readonly clients?: string;
  readonly revocation?: boolean;
}

/** The fields that the judge reads. */
export interface File {
  readonly name: string;
  readonly members: readonly FileMember[];
  readonly etcd: { readonly version: string; readonly settings?: Readonly<Record<string, string>> };
  readonly tls?: FileTls | "off";
}

export const edit = (id: string, changes: Changes, on: Edit["on"] = { own: "any" }): Edit => ({ id, changes, on });

export function harmless(id: string, changes: Changes, bases: readonly BaseName[] = ["own"]): Edit {
  return { id, changes, on: Object.fromEntries(bases.map((base) => [base, "done"])), isHarmless: true };
}

export const quiet = (reason: string, one: Edit): Edit => ({ ...one, quiet: reason });

function numbered(value: Value, index: number): Value {
  return value === undefined ? value : (JSON.parse(JSON.stringify(value).replaceAll("#", String(index))) as Value);
}

function withValue(parent: unknown, [key, ...rest]: readonly string[], value: Value): unknown {
  if (key === undefined) return value;
  if (Array.isArray(parent)) {
    if (key === "*") return parent.map((item, index) => withValue(item, rest, numbered(value, index)));
    const item = withValue(parent[Number(key)], rest, value);
    return parent.toSpliced(Number(key), 1, ...(item === undefined ? [] : [item]));
  }
  const fields: Record<string, unknown> = typeof parent === "object" ? { ...parent } : {};
  fields[key] = withValue(fields[key], rest, value);
  return Object.values(fields).some((field) => field !== undefined) ? fields : undefined;
}

export function changed(file: File, ...all: readonly Changes[]): File {
  let result: unknown = file;
  for (const [path, value] of all.flatMap((changes) => Object.entries(changes)))
    result = withValue(result, path.split("."), value);
  return result as File;
}

function isSameField(one: string, other: string): boolean {
  const otherKeys = other.split(".");
  return one.split(".").every((key, index) => key === "*" || [key, "*", undefined].includes(otherKeys[index]));
}

/** Whether one edit would overwrite a part of the other. */
export const overlap = (one: Edit, other: Edit): boolean =>
  Object.keys(one.changes).some((path) => Object.keys(other.changes).some((second) => isSameField(path, second)));
