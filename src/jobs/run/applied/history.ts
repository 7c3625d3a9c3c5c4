/** Tells a cluster file that is older than the applied one from one that was edited. Pure. */
import {
  joinChanges,
  type AppliedFile,
  type FileChange,
  type Origin,
  type SeenChanges,
} from "../../../adapters/records/applied-file.ts";
import { oldestFirst } from "../../../base/versions/versions.ts";
import type { Fields } from "../../../cluster-file/text/fields.ts";

/** A field in which a file would take an applied change back. null: a file does not have the field. */
export interface TakenBack {
  readonly name: string;
  readonly applied: string | null;
  readonly here: string | null;
  readonly by: Origin;
}

interface FieldHistory {
  readonly latest: Origin;
  readonly applied: string | null;
  readonly earlier: readonly (string | null)[];
}

const valueIn = (fields: Fields, name: string): string | null =>
  (Object.hasOwn(fields, name) ? fields[name] : null) ?? null;

function byField(changes: readonly FileChange[]): Map<string, FieldHistory> {
  const histories = new Map<string, FieldHistory>();
  for (const { fields, ...latest } of changes)
    for (const { name, from, to } of fields)
      histories.set(name, { latest, applied: to, earlier: [...(histories.get(name)?.earlier ?? []), from] });
  return histories;
}

const differingNames = (one: Fields, other: Fields): string[] =>
  Object.keys({ ...one, ...other }).filter((name) => valueIn(one, name) !== valueIn(other, name));

/** `seen`, after this machine's file was read with these fields. */
export function seenIn(
  fields: Fields,
  record: Pick<AppliedFile, "fields" | "changes">,
  seen: SeenChanges,
): SeenChanges {
  const had = [...byField(record.changes)].filter(
    ([name, { latest, applied }]) =>
      seen.changes[name] === latest.at || valueIn(fields, name) === applied || seen.edits?.[name] === applied,
  );
  return {
    changes: Object.fromEntries(had.map(([name, { latest }]) => [name, latest.at])),
    edits: Object.fromEntries(differingNames(fields, record.fields).map((name) => [name, valueIn(fields, name)])),
  };
}

/**
 * The fields that have a value from before an applied change. A value that was never applied is an edit.
 * @param isKnown whether the file's author knew of this change, so that taking it back is meant
 */
export function takenBack(
  fields: Fields,
  changes: readonly FileChange[],
  isKnown: (name: string, change: Origin) => boolean,
): TakenBack[] {
  return [...byField(changes)].flatMap(([name, { latest, applied, earlier }]) => {
    const here = valueIn(fields, name);
    const isOlder = here !== applied && (earlier.includes(here) || isLowerVersion(name, here, applied));
    return isOlder && !isKnown(name, latest) ? [{ name, applied, here, by: latest }] : [];
  });
}

/** An old file with a new patch version still takes a colleague's upgrade back. */
const isLowerVersion = (name: string, here: string | null, applied: string | null): boolean =>
  name === "etcd.version" && here !== null && applied !== null && oldestFirst([applied, here])[0] === here;

/** The record after this file was applied. @returns `before` itself when no field has changed */
export function afterApplying(
  before: AppliedFile | undefined,
  file: Pick<AppliedFile, "text" | "fields">,
  by: Omit<Origin, "serial">,
): AppliedFile {
  const origin = { serial: (before?.serial ?? 0) + 1, ...by };
  if (before === undefined) return { ...origin, ...file, changes: [] };
  const fields = differingNames(before.fields, file.fields).map((name) => ({
    name,
    from: valueIn(before.fields, name),
    to: valueIn(file.fields, name),
  }));
  if (fields.length === 0) return before;
  return { ...origin, ...file, changes: joinChanges(before.changes, [{ ...origin, fields }]) };
}

/** The latest of these records, with the changes of all. Among equals the first wins. */
export function latestOf(records: readonly AppliedFile[]): AppliedFile | undefined {
  const [latest] = records.toSorted((a, b) => b.serial - a.serial);
  return latest && { ...latest, changes: joinChanges(...records.map(({ changes }) => changes)) };
}

const ofMachines = /^(members|heal\.spares)\.|^clients\.[^.]+\.hosts|^backup\.to/;
const ofAccess = /^(auth|tls|backup\.encrypt)\b/;

/**
 * Whether a copy that counts may give these fields in place of this machine's. Only a signature gives access, and only
 * one of quorate's own CA leads to another machine, since any other key may lie on a host.
 */
export function maySupply(
  applied: Fields,
  own: Fields,
  { isSigned, namesMachines }: Readonly<Record<"isSigned" | "namesMachines", boolean>>,
): boolean {
  const differing = differingNames(applied, own);
  const namesOther = differing.some((name) => ofMachines.test(name) && valueIn(applied, name) !== null);
  return (namesMachines || !namesOther) && (isSigned || !differing.some((name) => ofAccess.test(name)));
}
