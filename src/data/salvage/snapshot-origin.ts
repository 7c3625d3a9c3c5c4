/** What a snapshot file shows of the cluster that it is from. */
import { openBoltFile, withBoltFile } from "../../adapters/etcd/database/bolt-file.ts";
import { storedMember } from "../../adapters/etcd/wal/member-changes.ts";
import type { KeySet } from "../keys/key-set.ts";
import { storedKeys } from "../keys/stored-keys.ts";

/** @throws RangeError for a damaged file */
export function peerUrlsIn(path: string): string[] {
  const stored = withBoltFile(path, (file) => [...file.entries("members")], { mayBeCut: true });
  return stored.flatMap(({ key, value }) => storedMember(key.toString(), value).peerUrls);
}

/** For a file that no etcd writes to. @throws RangeError for a damaged one */
export async function withKeysIn<T>(path: string, work: (keys: KeySet) => Promise<T>): Promise<T> {
  const file = openBoltFile(path, { mayBeCut: true });
  try {
    return await work(storedKeys({ source: path, file, confirm: async () => undefined }));
  } finally {
    file.close();
  }
}
