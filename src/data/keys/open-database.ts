import type { BoltFile } from "../../adapters/etcd/database/bolt-file.ts";

/** The database of a snapshot or a backup, while it is open. */
export interface OpenDatabase {
  /** Where it is from, in words: "the snapshot a.db". */
  readonly source: string;
  readonly file: BoltFile;
  /** Called after reading, before the result is used. @throws QuorateError when an etcd has written to the file */
  confirm(): Promise<void>;
}
