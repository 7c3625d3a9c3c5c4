/** What an etcd must report after it has restored a file. */
import { withBoltFile } from "../../../adapters/etcd/database/bolt-file.js";
import { hashKvOf } from "../../../adapters/etcd/database/hash-kv.js";
import { keyColumn, keyTableOf } from "../../keys/key-table.js";
import type { Fingerprint } from "../fingerprint.js";
import { snapshotContent, type SnapshotContent } from "../snapshot-content.js";
import { demandEtcdBuckets } from "./database-file.js";

/** Reads every key. @throws DamagedDatabase */
export const contentOfFile = (path: string): Fingerprint & Pick<SnapshotContent, "clusterVersion"> =>
  withBoltFile(path, (file) => {
    demandEtcdBuckets(file);
    const table = keyTableOf(file, new Uint8Array());
    let keys = 0;
    table.forEach((row) => (keys += Math.sign(table.get(row, keyColumn.length))));
    const { revision, compactRevision, clusterVersion } = snapshotContent(path);
    return { revision, compactRevision, keys, hashKv: hashKvOf(file), clusterVersion };
  });
