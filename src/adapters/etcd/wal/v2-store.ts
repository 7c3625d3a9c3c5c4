/**
 * The v2 store as a Raft snapshot has it (server/etcdserver/api/v2store). The folder /0 has the members, which etcd 3.4
 * and 3.5 read from there. /1 has the keys of the v2 API, and /2 its users.
 */
import type { ListedMember } from "../cluster.ts";
import { storedMember } from "./member-changes.ts";

export interface V2Node {
  readonly Path: string;
  readonly Value: string;
  /** null for a key. */
  readonly Children: Readonly<Record<string, V2Node>> | null;
}

export interface V2Store {
  readonly Root: V2Node;
  readonly CurrentIndex: number;
}

/** What the folder /0 says. */
export interface Membership {
  readonly members: readonly ListedMember[];
  /** IDs that peers refuse. */
  readonly removed: readonly string[];
  /** Such as "3.5.0". */
  readonly clusterVersion: string | undefined;
}

const key = (path: string, value: string): V2Node => ({ Path: path, Value: value, Children: null });

function folder(path: string, children: readonly V2Node[]): V2Node {
  const named = children.map((child): [string, V2Node] => [child.Path.slice(child.Path.lastIndexOf("/") + 1), child]);
  return { Path: path, Value: "", Children: Object.fromEntries(named) };
}

export const emptyV2Store: V2Store = { Root: folder("/", [folder("/0", []), folder("/1", [])]), CurrentIndex: 0 };

/** etcd 3.7 may leave the store out. @throws SyntaxError */
export function parseV2Store(json: Uint8Array): V2Store {
  if (json.length === 0) return emptyV2Store;
  const store = JSON.parse(Buffer.from(json).toString()) as Partial<V2Store> | null;
  if (!isNode(store?.Root, checkedDepth)) throw new SyntaxError("the v2 store has no tree of keys");
  return store as V2Store;
}

/** Down to a member's attributes, such as /0/members/ID/attributes. */
const checkedDepth = 4;

function isNode(value: unknown, depth: number): boolean {
  if (typeof value !== "object" || value === null) return false;
  const { Children } = value as Partial<V2Node>;
  return depth === 0 || Object.values(Children ?? {}).every((child) => isNode(child, depth - 1));
}

export const v2StoreJson = (store: V2Store): Uint8Array => Buffer.from(JSON.stringify(store));

/** @throws SyntaxError */
export function membershipIn({ Root }: V2Store): Membership {
  const { members, removed_members: removed, version } = Root.Children?.["0"]?.Children ?? {};
  return {
    members: Object.entries(members?.Children ?? {}).map(([id, { Children }]) => {
      const parts = Object.values(Children ?? {}).map(({ Value }) => JSON.parse(Value) as object);
      return storedMember(id, Buffer.from(JSON.stringify(Object.assign({}, ...parts))));
    }),
    removed: Object.keys(removed?.Children ?? {}),
    clusterVersion: version?.Value,
  };
}

export function withMembership(store: V2Store, { members, removed, clusterVersion }: Membership): V2Store {
  const cluster = folder("/0", [
    folder("/0/members", members.map(memberFolder)),
    folder(
      "/0/removed_members",
      removed.map((id) => key(`/0/removed_members/${id}`, "")),
    ),
    ...(clusterVersion === undefined ? [] : [key("/0/version", clusterVersion)]),
  ]);
  return { ...store, Root: { ...store.Root, Children: { ...store.Root.Children, 0: cluster } } };
}

function memberFolder({ id, name, peerUrls, clientUrls, isLearner }: ListedMember): V2Node {
  const path = `/0/members/${id}`;
  return folder(path, [
    key(`${path}/attributes`, JSON.stringify({ name, clientURLs: clientUrls })),
    key(`${path}/raftAttributes`, JSON.stringify({ peerURLs: peerUrls, ...(isLearner && { isLearner }) })),
  ]);
}

/** The index jumps, and a watch from an earlier one is told that its events are cleared. */
export function withSkippedIndexes(store: V2Store, count: number): V2Store & { readonly WatcherHub: object } {
  const index = store.CurrentIndex + count;
  return { ...store, CurrentIndex: index, WatcherHub: { EventHistory: { StartIndex: index + 1, LastIndex: index } } };
}
