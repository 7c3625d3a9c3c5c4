/**
 * etcd 3.4 and 3.5 keep the v2 store in `member/snap/*.snap`. A restore with etcd's tool writes such a file with only
 * the members (etcdutl/snapshot/v3_snapshot.go, saveWALAndSnap). This is the same file with keys. Pure.
 */
import { posix } from "node:path";
import { BinaryWriter, WireType } from "@bufbuild/protobuf/wire";
import type { V2Key } from "../cluster.js";
import { memberIdOf } from "../identity.js";
import { crc32c } from "../wal/crc32c.js";

export interface NewCluster {
  /** One for each member, as in --initial-cluster. */
  readonly peerUrls: readonly (string | readonly string[])[];
  readonly token: string;
}

export interface RaftSnapshot {
  /** The name of the file that it replaces in `member/snap`. */
  readonly name: string;
  readonly bytes: Uint8Array;
}

/** As Go encodes a node of server/etcdserver/api/v2store. A directory has children, even if they are none. */
interface StoredNode {
  readonly Path: string;
  readonly CreatedIndex: number;
  readonly ModifiedIndex: number;
  readonly ExpireTime?: string | undefined;
  readonly Value: string;
  readonly Children: Record<string, StoredNode> | undefined;
}

/** The log of a restored cluster has this term, and one entry for each member. */
const term = 1;

/**
 * @param keys directories before their content
 * @param now milliseconds since the epoch, from which the TTLs run
 * @throws RangeError when a key's directory is missing
 */
export function raftSnapshotWith(keys: readonly V2Key[], { peerUrls, token }: NewCluster, now: number): RaftSnapshot {
  const ids = peerUrls.map((urls) => memberIdOf([urls].flat(), token));
  const members = peerUrls.flatMap((urls, at) => [
    { path: `/0/members/${ids[at]}` },
    { path: `/0/members/${ids[at]}/raftAttributes`, value: JSON.stringify({ peerURLs: [urls].flat() }) },
  ]);
  const own = [{ path: "/0" }, { path: "/0/members" }, ...members, { path: "/1" }];
  const all = [
    ...own.map((key) => ({ ...key, createdIndex: 0, modifiedIndex: 0 })),
    ...keys.map((key) => ({ ...key, path: `/1${key.path}` })),
  ];
  // Taken from the clock, the index is above any that a client has seen. A watch from an older one fails as
  // "cleared", after which clients read again.
  const index = keys.reduce((highest, { modifiedIndex }) => Math.max(highest, modifiedIndex + 1), Math.floor(now));
  const store = {
    Root: treeOf(all, now),
    CurrentIndex: index,
    WatcherHub: { EventHistory: { StartIndex: index + 1, LastIndex: index } },
  };
  const name = `${[term, ids.length].map((number) => number.toString(16).padStart(16, "0")).join("-")}.snap`;
  return { name, bytes: encode(Buffer.from(JSON.stringify(store)), ids) };
}

function treeOf(keys: readonly V2Key[], now: number): StoredNode {
  const nodeOf = ({ path, value, ttl, createdIndex, modifiedIndex }: V2Key): StoredNode => ({
    Path: path,
    CreatedIndex: createdIndex,
    ModifiedIndex: modifiedIndex,
    ExpireTime: ttl === undefined ? undefined : new Date(Math.min(now + 1000 * ttl, lastDate)).toISOString(),
    Value: value ?? "",
    Children: value === undefined ? (Object.create(null) as Record<string, StoredNode>) : undefined,
  });
  const root = nodeOf({ path: "/", createdIndex: 0, modifiedIndex: 0 });
  const nodes = new Map([["/", root]]);
  for (const key of keys) {
    const siblings = nodes.get(posix.dirname(key.path))?.Children;
    if (siblings === undefined) throw new RangeError(`the directory of the v2 key ${key.path} is missing`);
    const node = nodeOf(key);
    siblings[posix.basename(key.path)] = node;
    nodes.set(key.path, node);
  }
  return root;
}

/** Go reads no later year. */
const lastDate = Date.UTC(9999, 0);

/** raftpb.Snapshot, inside snappb.Snapshot with its checksum. */
function encode(store: Uint8Array, memberIds: readonly string[]): Uint8Array {
  const { Varint, LengthDelimited } = WireType;
  const confState = new BinaryWriter();
  for (const id of memberIds.map((hex) => BigInt(`0x${hex}`)).sort((a, b) => Number(a - b)))
    confState.tag(1, Varint).uint64(id);
  const metadata = new BinaryWriter();
  metadata.tag(1, LengthDelimited).bytes(confState.finish());
  metadata.tag(2, Varint).uint64(memberIds.length);
  metadata.tag(3, Varint).uint64(term);
  const snapshot = new BinaryWriter();
  snapshot.tag(1, LengthDelimited).bytes(store);
  snapshot.tag(2, LengthDelimited).bytes(metadata.finish());
  const data = snapshot.finish();
  return new BinaryWriter().tag(1, Varint).uint32(crc32c(data)).tag(2, LengthDelimited).bytes(data).finish();
}
