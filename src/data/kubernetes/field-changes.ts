/** Which fields differ between two states of an object. */
import { isDeepStrictEqual } from "node:util";
import { decodeObject } from "./decode/decode-object.ts";
import { isList, isObject, stepText, textAt, valueAt, type Json } from "./json.ts";
import type { FieldChange, ObjectChanges } from "./object-changes.ts";
import { maskSecret } from "./secrets.ts";

/** A value, and what may be shown of it. */
interface Side {
  readonly value: Json | undefined;
  readonly shown: Json | undefined;
}

/** Compares two stored values. A field of a Secret that differs is named, and masked by default. */
export function objectChanges(before: Uint8Array, after: Uint8Array, { showSecrets = false } = {}): ObjectChanges {
  const earlier = decodeObject(before);
  const later = decodeObject(after);
  if (later.object === undefined) return { fields: [], problem: later.problem };
  if (earlier.object === undefined) return { fields: [], problem: `before, ${earlier.problem}` };
  const fields = changesBetween(
    { value: earlier.object, shown: showSecrets ? earlier.object : maskSecret(earlier.object) },
    { value: later.object, shown: showSecrets ? later.object : maskSecret(later.object) },
    "",
  );
  return { fields: [...fields], problem: later.problem ?? earlier.problem };
}

function* changesBetween(before: Side, after: Side, path: string): Generator<FieldChange> {
  if (path === ".metadata.managedFields" || isDeepStrictEqual(before.value, after.value)) return;
  const areObjects = isObject(before.value) && isObject(after.value);
  if (!areObjects && !(isList(before.value) && isList(after.value))) {
    yield { path: path.slice(1), before: before.shown, after: after.shown };
    return;
  }
  const identity = areObjects ? undefined : sharedIdentity(before.value, after.value, path);
  const earlier = partsOf(before, identity);
  const later = partsOf(after, identity);
  const absent: Side = { value: undefined, shown: undefined };
  for (const step of new Set([...earlier.keys(), ...later.keys()]))
    yield* changesBetween(earlier.get(step) ?? absent, later.get(step) ?? absent, path + step);
}

function partsOf({ value, shown }: Side, identity: string | undefined): Map<string, Side> {
  const steps = isList(value) ? [...value.keys()] : Object.keys(value ?? {});
  return new Map(
    steps.map((step): [string, Side] => [
      identity === undefined ? stepText(step) : `[${identity}=${textAt(value, step, identity)}]`,
      { value: valueAt(value, step), shown: valueAt(shown, step) },
    ]),
  );
}

/** The field by which the items of two lists are paired, so that one new item does not shift all others. */
function sharedIdentity(before: Json | undefined, after: Json | undefined, path: string): string | undefined {
  return ["name", "type"].find((field) => {
    const earlier = identitiesIn(before, field);
    const later = identitiesIn(after, field);
    if (earlier === undefined || later === undefined) return false;
    // Conditions have a type, and no order. Elsewhere another order is a change, which only positions show.
    return (
      (field === "type" && path.endsWith(".conditions")) ||
      isDeepStrictEqual(
        [...earlier].filter((one) => later.has(one)),
        [...later].filter((one) => earlier.has(one)),
      )
    );
  });
}

function identitiesIn(list: Json | undefined, field: string): Set<string> | undefined {
  if (!isList(list)) return undefined;
  const identities = new Set(list.map((item) => textAt(item, field)));
  return identities.size === list.length && !identities.has("") ? identities : undefined;
}
