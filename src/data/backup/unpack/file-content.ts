/** What an etcd must report after it has restored a file. */
import { withBoltFile } from "../../../adapters/etcd/database/bolt-file.ts";
import { hashKvOf } from "../../../adapters/etcd/database/hash-kv.ts";
import { keyColumn, keyTableOf } from "../../keys/key-table.ts";
import type { Fingerprint } from "../fingerprint.ts";
import { snapshotContent, type SnapshotContent } from "../snapshot-content.ts";
import { demandEtcdBuckets } from "./database-file.ts";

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
