/** What the key of an object tells: `/registry/[GROUP/]RESOURCE/[NAMESPACE/]NAME`. It needs no value. */

export interface ObjectKey {
  /** As `kubectl get` takes it: "deployments", "widgets.example.com". */
  readonly resource: string;
  /** undefined for an object of the whole cluster. */
  readonly namespace: string | undefined;
  readonly name: string;
}

export const defaultRoot = "/registry/";

/** @param etcdPrefix as kube-apiserver's flag @returns it with one slash at each end */
export const rootOf = (etcdPrefix: string = defaultRoot): string => `/${etcdPrefix}/`.replaceAll(/\/+/g, "/");

/** The resources whose folder has another name. */
const resourceByFolder: ReadonlyMap<string, string> = new Map([
  ["services/specs", "services"],
  ["services/endpoints", "endpoints"],
  ["minions", "nodes"],
  ["controllers", "replicationcontrollers"],
  ["ingress", "ingresses"],
]);

/** What the API servers keep for themselves. */
const internalFolders: readonly string[] = ["masterleases", "peerserverleases", "ranges"];

export function folderOf(resource: string): string {
  const [renamed] = [...resourceByFolder].find(([, one]) => one === resource) ?? [];
  return renamed ?? resource.replace(/^([^.]*)\.(.*)$/s, "$2/$1");
}

export const keyOf = (root: string, { resource, namespace, name }: ObjectKey): string =>
  `${root}${folderOf(resource)}/${namespace === undefined ? "" : `${namespace}/`}${name}`;

/** @returns undefined for a key that is no object of the API */
export function parseObjectKey(root: string, key: string): ObjectKey | undefined {
  if (!key.startsWith(root)) return undefined;
  const parts = key.slice(root.length).split("/");
  const first = parts[0] ?? "";
  // Only the name of a group has a dot.
  const isGroup = first.includes(".");
  const folder = parts.splice(0, isGroup || first === "services" ? 2 : 1);
  const name = parts.pop();
  if (!name || parts.length > 1 || internalFolders.includes(first)) return undefined;
  const resource = isGroup ? `${folder[1]}.${first}` : (resourceByFolder.get(folder.join("/")) ?? first);
  return { resource, namespace: parts[0], name };
}

/** The resource of a kind, by the rule that built-in kinds and most others follow. */
export function pluralOf(kind: string): string {
  const word = kind.toLowerCase();
  if (word === "endpoints") return word;
  if (/(s|x|ch|sh)$/.test(word)) return `${word}es`;
  return /[^aeiou]y$/.test(word) ? `${word.slice(0, -1)}ies` : `${word}s`;
}
