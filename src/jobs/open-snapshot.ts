/** The library's entry for those who have only a file. */
import type { KeySet } from "../data/keys/key-set.ts";
import type { Usage, UsageChoice } from "../data/keys/usage/usage.ts";
import type { FolderChoice } from "./restore/to-dir/write-directories.ts";
import type { RestoredFolders } from "./restore/to-dir/restored-folders.ts";
import type { VerifiedSnapshot } from "./backup/prove-snapshot.ts";
import type { ClusterOptions } from "./connect/context.ts";
import { fileContext } from "./connect/file-context.ts";
import { readKeys } from "./keys/read-keys.ts";
import { du } from "./keys/du.ts";
import { restoreToFolder } from "./restore/to-dir.ts";
import type { ReadingChoice } from "./connect/snapshot/source-choice.ts";
import { verifySnapshot } from "./backup/verify-snapshot.ts";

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
