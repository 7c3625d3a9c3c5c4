import type { Sealer } from "../adapters/records/ledger.ts";
import { isEncrypting } from "../cluster-file/backup-spec.ts";
import type { Connection } from "../cluster-file/connection.ts";
import type { StoreOptions } from "../data/backup/store.ts";

export interface SealerOptions {
  readonly backup?: StoreOptions | undefined;
  readonly warn?: ((line: string) => void) | undefined;
}

/** What encrypts the snapshots in the records; undefined unless the backups are encrypted. No key is read yet. */
export function sealerOf({ backup }: Pick<Connection, "backup">, options: SealerOptions = {}): Sealer | undefined {
  if (backup === undefined || !isEncrypting(backup)) return undefined;
  return {
    open: async () => (await import("../data/backup/snapshot-seal.ts")).openSeal(backup, options.backup ?? {}),
    openForOthers: async () =>
      (await import("../data/backup/snapshot-seal.ts")).openSealForOthers(backup, options.backup ?? {}),
    warn: (line) => options.warn?.(line),
  };
}
