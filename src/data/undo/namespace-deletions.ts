/** Finds the deletions of a namespace of Kubernetes. Each begins where the Namespace gets its `deletionTimestamp`. */
import { decodeObject } from "../kubernetes/decode/decode-object.ts";
import { editedValue, type Edit } from "../kubernetes/decode/edit-value.ts";
import { listAt, textAt, type JsonObject } from "../kubernetes/json.ts";
import { parseObjectKey } from "../kubernetes/object-key.ts";
import type { FoundDeletion, Removal } from "./deletion.ts";
import { mayBeOld, type Timeline } from "./find-deletions.ts";
import { applyStep, type Change, type Step, type Subject, type Value } from "./history.ts";

export interface NamespacePlace {
  readonly root: string;
  readonly namespace: string;
}

/** They change all the time or have their data elsewhere, and no restore of a namespace writes them. */
const unneeded: readonly string[] = ["nodes", "persistentvolumes", "namespaces"];

/** The objects of the namespace, and those outside of any that may own or define them. */
export function namespaceSubject(place: NamespacePlace): Subject {
  function has(key: string): boolean {
    const object = parseObjectKey(place.root, key);
    if (object === undefined) return false;
    return isInside(place, key) || (object.namespace === undefined && !unneeded.includes(object.resource));
  }
  return { prefix: place.root, has, kubernetesRoot: place.root };
}

export const keyOfNamespace = ({ root, namespace }: NamespacePlace): string => `${root}namespaces/${namespace}`;

export function isInside(place: NamespacePlace, key: string): boolean {
  if (key === keyOfNamespace(place)) return true;
  const object = parseObjectKey(place.root, key);
  return object?.namespace === place.namespace && object.resource !== "events";
}

/** @returns the oldest first */
export function findNamespaceDeletions({ unit, steps }: Timeline, place: NamespacePlace): FoundDeletion[] {
  const own = keyOfNamespace(place);
  const found: FoundDeletion[] = [];
  const state = new Map<string, Value>();
  let open: FoundDeletion | undefined;

  function begin({ position, gapAfter, isStart }: Step, json: JsonObject | undefined): FoundDeletion {
    const isInGap = gapAfter !== undefined;
    const removals = new Map<string, Removal>();
    const surroundings = new Map<string, Value>();
    for (const [key, value] of state) {
      if (isInside(place, key)) removals.set(key, { value: isInGap ? mayBeOld(value) : value });
      else surroundings.set(key, value);
    }
    // Its controller adds conditions after the first round of deleting.
    const isLate = !state.has(own) && listAt(json, "status", "conditions").length > 0;
    const isCut = !isInGap && (isStart === true || isLate || (json === undefined && unit === "entry"));
    const namespace = { key: own, since: markOf(json), surroundings };
    return { unit, first: gapAfter ?? position, last: position, removals, ranges: [], isInGap, isCut, namespace };
  }

  for (const step of steps) {
    const change = step.changes.find(({ key }) => key === own);
    const json = change?.value && decodeObject(change.value.kv.value).object;
    const isGone = change !== undefined && change.value === undefined;
    if (open === undefined && (isGone || markOf(json) !== "")) {
      open = begin(step, json);
      found.push(open);
    }
    if (open !== undefined) {
      // The name of one in a gap must not change while it goes on.
      if (!open.isInGap) open.last = step.position;
      for (const one of step.changes) if (isInside(place, one.key)) learn(open.removals, one);
      for (const [key, value] of step.perhapsDeleted ?? [])
        if (isInside(place, key) && open.removals.get(key)?.value === undefined) learn(open.removals, { key, value });
    } else if (change?.value !== undefined) {
      const removal = found.at(-1)?.removals.get(own);
      if (removal !== undefined) removal.returned ??= change.value;
    }
    if (isGone) open = undefined;
    applyStep(state, step);
  }
  return found;
}

/** What happens to an object during the deletion counts only where nothing earlier is known. */
function learn(removals: Map<string, Removal>, { key, value, replaces }: Change): void {
  const removal = removals.get(key) ?? { value: undefined };
  removals.set(key, removal);
  if (value === undefined) removal.replaces = replaces;
  else if (removal.value === undefined || removal.value.doubt !== undefined) removal.value = unmarked(value);
}

/** The steps in the namespace since it was last gone, without the writes that only carry out a deletion. */
export function objectTimeline({ unit, steps }: Timeline, place: NamespacePlace): Timeline {
  const known = new Set<string>();
  function kept(change: Change): Change[] {
    const { key, value } = change;
    if (!isInside(place, key)) return [];
    if (value === undefined) {
      known.delete(key);
      return [change];
    }
    const plain = unmarked(value);
    if (plain !== value && known.has(key)) return [];
    known.add(key);
    return [{ key, value: plain }];
  }
  const own = keyOfNamespace(place);
  const gone = steps.findLastIndex(({ changes }) =>
    changes.some(({ key, value }) => key === own && value === undefined),
  );
  function inside(step: Step): Step {
    const guessed = [...(step.perhapsDeleted ?? [])].filter(([key]) => isInside(place, key));
    const perhapsDeleted = new Map(guessed.map(([key, value]) => [key, unmarked(value)]));
    return { ...step, changes: step.changes.flatMap(kept), perhapsDeleted };
  }
  return { unit, steps: steps.slice(gone + 1).map(inside) };
}

/** Whether it is the deletion of an encrypted Namespace, whose last value is that of an emptied one. */
export function hasHiddenBeginning({ namespace, removals, isInGap }: FoundDeletion): boolean {
  const own = namespace && removals.get(namespace.key)?.value;
  return own !== undefined && !isInGap && decodeObject(own.kv.value).encryption !== undefined;
}

const markOf = (json: JsonObject | undefined): string => textAt(json, "metadata", "deletionTimestamp");

/** The API server adds these when it is asked to delete. */
const addedFinalizers: readonly unknown[] = ["foregroundDeletion", "orphan"];

/** The object without what the request to delete it has changed. */
function unmarked(value: Value): Value {
  const json = decodeObject(value.kv.value).object;
  if (markOf(json) === "") return value;
  const edits: Edit[] = [
    { path: ["metadata", "deletionTimestamp"], value: undefined },
    { path: ["metadata", "deletionGracePeriodSeconds"], value: undefined },
  ];
  const at = listAt(json, "metadata", "finalizers").findIndex((one) => addedFinalizers.includes(one));
  if (at >= 0) edits.push({ path: ["metadata", "finalizers", at], value: undefined });
  if (textAt(json, "kind") === "Namespace" && textAt(json, "apiVersion") === "v1")
    edits.push({ path: ["status", "phase"], value: "Active" }, { path: ["status", "conditions"], value: undefined });
  return { ...value, kv: { ...value.kv, value: editedValue(value.kv.value, edits) } };
}
