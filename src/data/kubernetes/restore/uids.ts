/**
 * The garbage collector remembers the UIDs of the last 500 absent owners, and believes that memory when they are back.
 * So an owner gets a UID that it has never seen.
 */
import { randomUUID } from "node:crypto";
import { listAt, objectAt, textAt, type JsonPath } from "../json.ts";
import { isRestored, uidOf, type Item } from "./item.ts";
import { isGone, referencesOf, restoredOwner, type Owners } from "./ownership.ts";

/** New UIDs by the stored ones. */
export type UidChanges = ReadonlyMap<string, string>;

/** Volumes and tokens know these by their UID. */
const keepers: readonly string[] = ["namespaces", "persistentvolumeclaims", "serviceaccounts"];

/**
 * @param dependents those whose owners get new UIDs
 * @param living the objects that the cluster has in the namespace; their owners keep their UIDs
 */
export function uidChangesOf(owners: Owners, dependents: readonly Item[], living: readonly Item[]): UidChanges {
  const inUse = new Set(living.flatMap(referencesOf).map((reference) => textAt(reference, "uid")));
  const changes = new Map<string, string>();
  const renewed = new Map<Item, string>();
  for (const owner of dependents.flatMap((item) => owners.get(item) ?? [])) {
    const item = restoredOwner(owner, owners);
    if (item === undefined || item.namespace === undefined || renewed.has(item)) continue;
    if (!keepers.includes(item.resource) && !inUse.has(uidOf(item))) renewed.set(item, randomUUID());
  }
  for (const [item, uid] of renewed) changes.set(uidOf(item), uid);
  for (const owner of [...owners.values()].flat()) {
    const item = restoredOwner(owner, owners) ?? owner.living;
    const uid = item && (renewed.get(item) ?? uidOf(item));
    if (uid && uid !== owner.uid) changes.set(owner.uid, uid);
  }
  return changes;
}

/** A Job selects its pods by its UID, and a CronJob lists its Jobs with theirs. */
function placesOfUids({ json, resource }: Item): JsonPath[] {
  const inMap = (...path: JsonPath): JsonPath[] => Object.keys(objectAt(json, ...path)).map((name) => [...path, name]);
  const inList = (...path: JsonPath): JsonPath[] => listAt(json, ...path).map((_, index) => [...path, index, "uid"]);
  const places = [["metadata", "uid"], ...inList("metadata", "ownerReferences"), ...inMap("metadata", "labels")];
  if (resource === "cronjobs") return [...places, ...inList("status", "active")];
  if (resource !== "jobs") return places;
  return [...places, ...inMap("spec", "selector", "matchLabels"), ...inMap("spec", "template", "metadata", "labels")];
}

/** Edits the UIDs in the restored objects, and removes their references to owners that are gone. */
export function editOwnership(owners: Owners, changes: UidChanges): void {
  for (const [item, own] of owners) {
    if (!isRestored(item)) continue;
    for (const path of placesOfUids(item)) {
      const value = changes.get(textAt(item.json, ...path));
      if (value !== undefined) item.edits.push({ path, value });
    }
    if (changes.has(uidOf(item))) item.notes.push("new UID");
    // The last first, since a removal shifts the items behind it.
    for (const { index, title } of own.filter((owner) => isGone(owner, owners)).reverse()) {
      item.edits.push({ path: ["metadata", "ownerReferences", index], value: undefined });
      item.notes.push(`without its owner ${title}, which is gone`);
    }
  }
}
