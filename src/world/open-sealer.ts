import type { Sealer } from "../adapters/records/ledger.js";
import { isEncrypting } from "../cluster-file/backup-spec.js";
import type { Connection } from "../cluster-file/connection.js";
import type { StoreOptions } from "../data/backup/store.js";

export interface SealerOptions {
  readonly backup?: StoreOptions | undefined;
  readonly warn?: ((line: string) => void) | undefined;
}

/** What encrypts the snapshots in the records; undefined unless the backups are encrypted. No key is read yet. */
export function sealerOf({ backup }: Pick<Connection, "backup">, options: SealerOptions = {}): Sealer | undefined {
  if (backup === undefined || !isEncrypting(backup)) return undefined;
  return {
    open: async () => (await import("../data/backup/snapshot-seal.js")).openSeal(backup, options.backup ?? {}),
    openForOthers: async () =>
      (await import("../data/backup/snapshot-seal.js")).openSealForOthers(backup, options.backup ?? {}),
    warn: (line) => options.warn?.(line),
  };
}
