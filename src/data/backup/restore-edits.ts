/** What a restore must know of a snapshot, and the changes to it that etcd's own tools do not make. */
import { User } from "../../adapters/etcd/proto/auth.js";
import { KeyValue } from "../../adapters/etcd/proto/kv.js";
import { openBoltFile, withBoltFile, type BoltFile } from "../../adapters/etcd/database/bolt-file.js";
import type { Pair } from "../../adapters/etcd/database/bolt-writer.js";
import { revisionKey, storeState } from "../../adapters/etcd/database/mvcc.js";
import { sortedByKey, writeDatabase } from "../../adapters/etcd/database/snapshot-writer.js";
import { changesWithout } from "../coordination/old-data.js";
import type { Transfer } from "./fetch.js";

export interface SnapshotContent {
  readonly revision: bigint;
  /** The cluster's version, such as "3.5.0"; undefined when the snapshot has none. */
  readonly clusterVersion: string | undefined;
  /** Users with the role root; undefined when authentication is disabled. */
  readonly roots: readonly string[] | undefined;
}

/** Reads a few pages. @throws DamagedDatabase */
export const snapshotContent = (path: string): SnapshotContent =>
  withBoltFile(path, (file) => {
    const { revision, authEnabled } = storeState(file);
    const cluster = new Map([...file.entries("cluster")].map(({ key, value }) => [key.toString(), value.toString()]));
    const roots = [...file.entries("authUsers")].filter(({ value }) => User.decode(value).roles.includes("root"));
    return {
      revision,
      clusterVersion: /^\d+\.\d+\.\d+$/.exec(cluster.get("clusterVersion") ?? "")?.[0],
      roots: authEnabled ? roots.map(({ key }) => key.toString()) : undefined,
    };
  });

export interface DatabaseEdits {
  /** The new revision, which is marked as compacted in the way of etcdutl 3.5.10 and later. */
  readonly bumpTo: bigint | undefined;
  /** The keys that are left out with their history, as `keyText` writes them. */
  readonly leftOut?: ReadonlySet<string>;
  /** They follow all other changes, so their revision is `bumpTo` or a later one. */
  readonly puts?: readonly KeyValue[] | undefined;
}

/**
 * Write a defragmented copy without the old cluster's members, version and alarms. etcdctl 3.4 would leave the members
 * in the v3 store, where they break a later upgrade to 3.6 (etcd-io/etcd#20967).
 * @throws DamagedDatabase
 */
export async function writeCleanDatabase(
  from: string,
  to: string,
  { bumpTo, leftOut = new Set(), puts = [] }: DatabaseEdits,
  progress?: Transfer["progress"],
): Promise<void> {
  const file = openBoltFile(from, { progress: (done, total) => progress?.(done, total, "writing the database") });
  try {
    const stored = changesWithout(file, leftOut);
    const bump = bumpTo === undefined ? undefined : bumped(file, stored, revisionKey(bumpTo));
    const key = followedBy(bump?.key ?? stored, puts);
    await writeDatabase(to, file, { members: [], members_removed: [], cluster: [], alarm: [], ...bump, key });
  } finally {
    file.close();
  }
}

function* followedBy(changes: Iterable<Pair>, puts: readonly KeyValue[]): Generator<Pair> {
  yield* changes;
  // The first position of the revision may be the bump's.
  for (const [index, put] of puts.entries())
    yield { key: revisionKey(put.modRevision, index + 1), value: Buffer.from(KeyValue.encode(put).finish()) };
}

function bumped(file: BoltFile, stored: Iterable<Pair>, revision: Buffer): Record<"key" | "meta", Iterable<Pair>> {
  const scheduled = { key: Buffer.from("scheduledCompactRev"), value: revision };
  const others = [...file.entries("meta")].filter(({ key }) => !key.equals(scheduled.key));
  function* changes(): Generator<Pair> {
    yield* stored;
    yield { key: revision, value: Buffer.alloc(0) };
  }
  return { key: changes(), meta: sortedByKey([...others, scheduled]) };
}
