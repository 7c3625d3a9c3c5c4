/** Reads a namespace on both sides of its restore. */
import { QuorateError } from "../../../base/errors/errors.ts";
import type { KeySet } from "../../keys/key-set.ts";
import { textAt } from "../json.ts";
import type { ObjectKey } from "../object-key.ts";
import { deletionOf, readItems, type Item, type Sides } from "./item.ts";
import { referencesOf } from "./ownership.ts";

export interface NamespaceItems {
  /** With the Namespace, and without events. Those that the cluster has are marked. */
  readonly items: readonly Item[];
  readonly present: readonly Item[];
}

const isNamespace = ({ resource }: ObjectKey): boolean => resource === "namespaces";

/** @throws QuorateError E_NO_KEY, E_NAMESPACE */
export async function readNamespace({ root, source, living }: Sides, namespace: string): Promise<NamespaceItems> {
  const isInside = (object: ObjectKey): boolean =>
    isNamespace(object) ? object.name === namespace : object.namespace === namespace && object.resource !== "events";
  const items = await readItems(source, root, root, isInside);
  const stored = items.find(isNamespace);
  const moment = `${source.source} at revision ${source.revision}`;
  const history = `\`keys history\` of the key ${root}namespaces/${namespace} shows when it was deleted`;
  if (stored === undefined)
    throw new QuorateError("E_NO_KEY", `${moment} has no namespace ${namespace}`, {
      next: `choose an earlier backup, --time or --revision; ${history}`,
    });
  if (deletionOf(stored) !== "")
    throw new QuorateError("E_NAMESPACE", `in ${moment}, ${namespace} is being deleted, and may lack objects`, {
      next: `choose a point in time before ${deletionOf(stored)}; ${history}`,
    });
  if (stored.json === undefined && stored.encryption === undefined)
    throw new QuorateError("E_NAMESPACE", `in ${moment}, ${stored.key} is not decoded: ${stored.problem}`, {
      next: "choose another backup",
    });
  if ((await living.get(`${root}namespaces/default`)) === undefined)
    throw new QuorateError(
      "E_NAMESPACE",
      `${living.source} has no ${root}namespaces/default, so no Kubernetes uses it`,
      {
        next: "check which cluster is named, and --etcd-prefix",
      },
    );
  const present = await readItems(living, root, root, isInside);
  if (present.some((item) => isNamespace(item) && deletionOf(item) !== ""))
    throw new QuorateError("E_NAMESPACE", `${namespace} is still being deleted, and Kubernetes would empty it again`, {
      next: "wait until it is gone; the conditions in its status tell what it waits for",
    });
  const byKey = new Map(present.map((item) => [item.key, item]));
  for (const item of items) {
    const twin = byKey.get(item.key);
    if (twin === undefined) continue;
    item.action = "exists";
    if (deletionOf(twin) !== "") item.notes.push("it is being deleted; restore again when it is gone");
  }
  return { items, present };
}

/** The objects outside of any namespace that have the name of an owner which is not among these items. */
export async function outerOwners(keys: KeySet, root: string, items: readonly Item[]): Promise<Item[]> {
  const inside = new Set(items.map(({ json }) => textAt(json, "metadata", "uid")));
  const references = items.flatMap(referencesOf).filter((reference) => !inside.has(textAt(reference, "uid")));
  const names = new Set(references.map((reference) => textAt(reference, "name")));
  if (names.size === 0) return [];
  return readItems(keys, root, root, ({ namespace, name }) => namespace === undefined && names.has(name));
}
