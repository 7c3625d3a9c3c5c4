/** A custom resource needs its definition. One of a version that the definition lacks would break lists of its kind. */
import { listAt, textAt } from "../json.ts";
import { keyOf } from "../object-key.ts";
import { deletionOf, giveUp, isRestored, readItem, type Item, type Sides } from "./item.ts";

const definitionResource = "customresourcedefinitions.apiextensions.k8s.io";

/** Leaves out the custom resources that cannot be served. @returns the definitions that have to be restored too */
export async function missingDefinitions(items: readonly Item[], { root, source, living }: Sides): Promise<Item[]> {
  const custom = items.filter((item) => isRestored(item) && item.resource.includes("."));
  const missing: Item[] = [];
  for (const name of new Set(custom.map(({ resource }) => resource))) {
    const key = keyOf(root, { resource: definitionResource, namespace: undefined, name });
    const present = await readItem(living, root, key);
    const stored = await readItem(source, root, key);
    const definition = present ?? stored;
    // An aggregated API server can share the etcd, and needs no definition.
    if (definition === undefined) continue;
    const objects = custom.filter(({ resource }) => resource === name);
    for (const item of objects) {
      const reason = whyNotServed(item, definition);
      if (reason !== undefined) giveUp(item, reason);
    }
    if (present !== undefined || !objects.some(isRestored)) continue;
    definition.notes.push("it is missing, and objects of the namespace need it");
    missing.push(definition);
  }
  return missing;
}

function whyNotServed({ json }: Item, definition: Item): string | undefined {
  if (definition.json === undefined)
    return definition.encryption === undefined ? `its definition is not decoded: ${definition.problem}` : undefined;
  if (deletionOf(definition) !== "") return `its definition is being deleted, since ${deletionOf(definition)}`;
  if (textAt(definition.json, "spec", "scope") !== "Namespaced") return "its kind has no namespaces any more";
  const [, version] = textAt(json, "apiVersion").split("/");
  const versions = listAt(definition.json, "spec", "versions").map((one) => textAt(one, "name"));
  return version === undefined || versions.includes(version) ? undefined : `its definition no longer has ${version}`;
}
