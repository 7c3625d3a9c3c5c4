/** What a restore or a recovery must know of a database. */
import { User } from "../../adapters/etcd/proto/auth.ts";
import { withBoltFile, type BoltFile } from "../../adapters/etcd/database/bolt-file.ts";
import { storeState, type StoreState } from "../../adapters/etcd/database/mvcc.ts";

export interface DatabaseContent extends StoreState {
  /** The cluster's version, such as "3.5.0"; undefined when the database has none. */
  readonly clusterVersion: string | undefined;
  /** IDs of the members that were removed. */
  readonly removed: readonly string[];
}

export interface SnapshotContent extends DatabaseContent {
  /** Users with the role root; undefined when authentication is disabled. */
  readonly roots: readonly string[] | undefined;
}

/** Reads a few pages. @throws DamagedDatabase */
export function contentIn(file: BoltFile): DatabaseContent {
  const version = [...file.entries("cluster")].find(({ key }) => key.toString() === "clusterVersion");
  return {
    ...storeState(file),
    clusterVersion: version?.value.toString(),
    removed: Array.from(file.entries("members_removed"), ({ key }) => key.toString()),
  };
}

/** A restore drops the stored version, so one that cannot be parsed counts as none. @throws DamagedDatabase */
export const snapshotContent = (path: string): SnapshotContent =>
  withBoltFile(path, (file) => {
    const content = contentIn(file);
    const roots = [...file.entries("authUsers")].filter(({ value }) => User.decode(value).roles.includes("root"));
    const clusterVersion = /^\d+\.\d+\.\d+$/.exec(content.clusterVersion ?? "")?.[0];
    return {
      ...content,
      clusterVersion,
      roots: content.authEnabled ? roots.map(({ key }) => key.toString()) : undefined,
    };
  });
