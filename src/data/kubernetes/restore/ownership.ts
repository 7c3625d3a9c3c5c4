/** What became of each object's owners. The garbage collector deletes an object whose owners are all absent. */
import { listAt, textAt, type Json } from "../json.ts";
import { pluralOf } from "../object-key.ts";
import { deletionOf, isRestored, leaveOut, type Item } from "./item.ts";

export interface Owner {
  /** Of the reference in `metadata.ownerReferences`. */
  readonly index: number;
  readonly uid: string;
  /** As in "Deployment web". */
  readonly title: string;
  readonly stored: Item | undefined;
  /** The object that has its name in the cluster, unless that is being deleted. */
  readonly living: Item | undefined;
}

export type Owners = ReadonlyMap<Item, readonly Owner[]>;

export const referencesOf = ({ json }: Item): readonly Json[] => listAt(json, "metadata", "ownerReferences");

function finderOf(candidates: readonly Item[]): (reference: Json) => Item | undefined {
  const byName = new Map<string, Item[]>();
  for (const item of candidates) byName.set(item.name, [...(byName.get(item.name) ?? []), item]);
  return (reference) => byName.get(textAt(reference, "name"))?.find((item) => isOfKind(item, reference));
}

function isOfKind({ json, resource }: Item, reference: Json): boolean {
  const groupOf = (value: Json): string => textAt(value, "apiVersion").replace(/\/?[^/]*$/, "");
  const kind = textAt(reference, "kind");
  if (json !== undefined) return textAt(json, "kind") === kind && groupOf(json) === groupOf(reference);
  return [pluralOf(kind), `${pluralOf(kind)}.${groupOf(reference)}`].includes(resource);
}

/** @param stored and `living` have the objects of the namespace, and the owners outside of it */
export function ownersOf(items: readonly Item[], stored: readonly Item[], living: readonly Item[]): Owners {
  const findStored = finderOf(stored);
  const findLiving = finderOf(living.filter((item) => deletionOf(item) === ""));
  const ownerOf = (reference: Json, index: number): Owner => ({
    index,
    uid: textAt(reference, "uid"),
    title: `${textAt(reference, "kind")} ${textAt(reference, "name")}`,
    stored: findStored(reference),
    living: findLiving(reference),
  });
  return new Map(items.map((item) => [item, referencesOf(item).map(ownerOf)]));
}

/** The owner, if this restore writes it. */
export const restoredOwner = ({ stored }: Owner, owners: Owners): Item | undefined =>
  stored !== undefined && owners.has(stored) && isRestored(stored) ? stored : undefined;

export const isGone = (owner: Owner, owners: Owners): boolean =>
  owner.living === undefined && restoredOwner(owner, owners) === undefined;

/** An object goes with its owners in the namespace. It outlives one outside, whose deletion may be what is undone. */
export function leaveOutOrphans(owners: Owners): void {
  const isFatal = (owner: Owner): boolean =>
    isGone(owner, owners) && (owner.stored === undefined || owner.stored.namespace !== undefined);
  for (let isSettled = false; !isSettled;) {
    isSettled = true;
    for (const [item, own] of owners) {
      if (!isRestored(item) || item.namespace === undefined || own[0] === undefined || !own.every(isFatal)) continue;
      leaveOut(item, `its owner, ${own[0].title}, does not come back`);
      isSettled = false;
    }
  }
}
