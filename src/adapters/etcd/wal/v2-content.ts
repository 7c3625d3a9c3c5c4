/** What a member has of the v2 API, as etcd 3.6 sees it (server/etcdserver/api/membership, IsMetaStoreOnly). */
import { bytesAt, fieldsOf, numberAt } from "./fields.ts";
import type { LogEntry } from "./raft-log.ts";
import type { V2Node, V2Store } from "./v2-store.ts";

/** Names without values, each list sorted. */
export interface V2Content {
  /** Keys and empty directories, such as "/network/config". Those below a top-level `_name` are apart. */
  readonly keys: readonly string[];
  /** No listing shows these, and 3.6 drops them without a word. */
  readonly hiddenKeys: readonly string[];
  readonly users: readonly string[];
  readonly roles: readonly string[];
  readonly isAuthEnabled: boolean;
}

/** The fields of etcdserverpb.Request. */
const field = { method: 2, path: 3, value: 4, previousValue: 6, previousIndex: 7, recursive: 12 } as const;

/** By path: the value of a key, and "" for a directory. */
type Paths = Map<string, string>;

/**
 * Where the outcome of a request is not in the log, as with a compare, the key counts as present.
 * @param requests of the v2 API, after the snapshot that has the store
 */
export function v2ContentOf({ Root }: V2Store, requests: readonly LogEntry[]): V2Content {
  const paths: Paths = new Map();
  addBelow(Root, paths);
  for (const request of requests) apply(request, paths);
  const parents = new Set([...paths.keys()].map(parentOf));
  const leaves = [...paths.keys()].filter((path) => !parents.has(path)).sort();
  const below = (folder: string): string[] =>
    leaves.filter((path) => path.startsWith(folder)).map((path) => path.slice(folder.length));
  const keys = below("/1/").map((key) => `/${key}`);
  return {
    keys: keys.filter((key) => !key.startsWith("/_")),
    hiddenKeys: keys.filter((key) => key.startsWith("/_")),
    users: below("/2/users/"),
    roles: below("/2/roles/"),
    isAuthEnabled: paths.get("/2/enabled") === "true",
  };
}

/** Whether etcd 3.6 refuses a Raft snapshot with this content. */
export const hasStoredContent = ({ keys, users, roles }: V2Content): boolean =>
  keys.length + users.length + roles.length > 0;

const parentOf = (path: string): string => path.slice(0, path.lastIndexOf("/"));

function addBelow({ Children }: V2Node, paths: Paths): void {
  for (const child of Object.values(Children ?? {})) {
    paths.set(child.Path, child.Value);
    addBelow(child, paths);
  }
}

function apply({ data }: LogEntry, paths: Paths): void {
  const fields = fieldsOf(data);
  const text = (number: number): string => Buffer.from(bytesAt(fields, number)).toString();
  const method = text(field.method);
  const path = text(field.path).replace(/\/+$/, "");
  if (method === "PUT" || method === "POST") {
    paths.set(path, text(field.value));
    for (let parent = parentOf(path); parent.includes("/"); parent = parentOf(parent)) paths.set(parent, "");
  }
  const hasCompare = text(field.previousValue) !== "" || numberAt(fields, field.previousIndex) !== 0n;
  if (method !== "DELETE" || hasCompare || !paths.has(path)) return;
  // Without `recursive`, a directory that has keys stays: they keep its path alive.
  paths.delete(path);
  if (numberAt(fields, field.recursive) === 0n || path === "/1") return;
  for (const other of paths.keys()) if (other.startsWith(`${path}/`)) paths.delete(other);
}
