/** What a restore must know of a snapshot. */
import { User } from "../../adapters/etcd/proto/auth.js";
import { withBoltFile } from "../../adapters/etcd/database/bolt-file.js";
import { storeState } from "../../adapters/etcd/database/mvcc.js";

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
