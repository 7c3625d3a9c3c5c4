/** etcd 3.4 and 3.5 keep the v2 store in `member/snap/*.snap`. This makes one of a backup's keys. Pure. */
import { posix } from "node:path";
import type { V2Key } from "../cluster.ts";
import { withSkippedIndexes, type V2Node, type V2Store } from "../wal/v2-store.ts";

/** As Go encodes a node of server/etcdserver/api/v2store. A directory has children, even if they are none. */
interface StoredNode extends V2Node {
  readonly CreatedIndex: number;
  readonly ModifiedIndex: number;
  readonly ExpireTime: string | undefined;
  readonly Children: Record<string, StoredNode> | null;
}

/** Go reads no later year. */
const lastDate = Date.UTC(9999, 0);

/**
 * @param keys directories before their content
 * @param now milliseconds since the epoch, from which the TTLs run
 * @returns a store without members @throws RangeError when a key's directory is missing
 */
export function v2StoreOf(keys: readonly V2Key[], now: number): V2Store {
  const nodeOf = ({ path, value, ttl, createdIndex, modifiedIndex }: V2Key): StoredNode => ({
    Path: path,
    CreatedIndex: createdIndex,
    ModifiedIndex: modifiedIndex,
    ExpireTime: ttl === undefined ? undefined : new Date(Math.min(now + 1000 * ttl, lastDate)).toISOString(),
    Value: value ?? "",
    Children: value === undefined ? (Object.create(null) as Record<string, StoredNode>) : null,
  });
  const top = { path: "", createdIndex: 0, modifiedIndex: 0 };
  const root = nodeOf({ ...top, path: "/" });
  const nodes = new Map([["/", root]]);
  for (const key of [top, ...keys]) {
    const node = nodeOf({ ...key, path: `/1${key.path}` });
    const siblings = nodes.get(posix.dirname(node.Path))?.Children;
    if (!siblings) throw new RangeError(`the directory of the v2 key ${key.path} is missing`);
    siblings[posix.basename(node.Path)] = node;
    nodes.set(node.Path, node);
  }
  // Taken from the clock, the index is above any that a client has seen.
  const index = keys.reduce((highest, { modifiedIndex }) => Math.max(highest, modifiedIndex + 1), Math.floor(now));
  return withSkippedIndexes({ Root: root, CurrentIndex: 0 }, index);
}
