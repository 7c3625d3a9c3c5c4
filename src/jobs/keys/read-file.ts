/** The jobs that need nothing but a file. They load no code for clusters and vaults, which takes longer than most do. */
import type { KeySet } from "../../data/keys/key-set.ts";
import { storedKeys } from "../../data/keys/stored-keys.ts";
import { usageOfDatabase } from "../../data/keys/usage/measure.ts";
import type { Usage, UsageChoice } from "../../data/keys/usage/usage.ts";
import type { Reader } from "../connect/snapshot/reader.ts";
import { withSnapshotFile } from "../connect/snapshot/snapshot-file.ts";
import type { ReadingChoice } from "../connect/snapshot/source-choice.ts";

export const duOfFile = (reader: Reader, path: string, options: ReadingChoice & UsageChoice): Promise<Usage> =>
  withSnapshotFile(reader, path, options, (database) => usageOfDatabase(database, options));

export function readKeysOfFile<T>(
  reader: Reader,
  path: string,
  options: ReadingChoice,
  work: (keys: KeySet) => Promise<T>,
): Promise<T> {
  const at = options.revision === "latest" ? undefined : options.revision;
  return withSnapshotFile(reader, path, options, (database) =>
    work({ ...storedKeys(database, at), origin: { file: path, skipHashCheck: options.skipHashCheck } }),
  );
}
