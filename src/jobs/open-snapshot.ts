/** The library's entry for those who have only a file. */
import type { KeySet } from "../data/keys/key-set.js";
import type { Usage, UsageChoice } from "../data/keys/usage/usage.js";
import type { FolderChoice } from "./restore/to-dir/write-directories.js";
import type { RestoredFolders } from "./restore/to-dir/restored-folders.js";
import type { VerifiedSnapshot } from "./backup/prove-snapshot.js";
import type { ClusterOptions } from "./connect/context.js";
import { fileContext } from "./connect/file-context.js";
import { readKeys } from "./keys/read-keys.js";
import { du } from "./keys/du.js";
import { restoreToFolder } from "./restore/to-dir.js";
import type { ReadingChoice } from "./connect/snapshot/source-choice.js";
import { verifySnapshot } from "./backup/verify-snapshot.js";

export interface SnapshotOptions
  extends Pick<ClusterOptions, "cwd" | "env" | "vaults">, Pick<ReadingChoice, "skipHashCheck" | "quick" | "onEvent"> {}

/** Each call opens and closes the file, and never changes it. Calls throw QuorateError, such as E_SNAPSHOT_FILE. */
export interface Snapshot {
  /** Bytes, keys and revisions by prefix, and the largest and the most rewritten keys. */
  du(options?: UsageChoice): Promise<Usage>;
  /** Call `work` with the keys, by default at the newest revision. They can be read only until it ends. */
  readKeys<T>(options: { readonly revision?: bigint | undefined }, work: (keys: KeySet) => Promise<T>): Promise<T>;
  /** Restore it into a throw-away etcd, and compare the two. */
  verify(): Promise<VerifiedSnapshot>;
  /** Write a data folder for each member of a new cluster. */
  restoreToFolder(options: FolderChoice): Promise<RestoredFolders>;
}

/** @param path of a snapshot, a database or a data folder, also in a gz, zip or tar; it is not read yet */
export function openSnapshot(path: string, { cwd, env, vaults, ...reading }: SnapshotOptions = {}): Snapshot {
  const context = fileContext("", { cwd, env, vaults, command: "library: openSnapshot" });
  const source = { ...reading, snapshot: path };
  return {
    du: (options) => du(context, { ...options, ...source }),
    readKeys: (options, work) => readKeys(context, { ...options, ...source }, work),
    verify: () => verifySnapshot(context, source),
    restoreToFolder: (options) => restoreToFolder(context, { ...options, ...source }),
  };
}
