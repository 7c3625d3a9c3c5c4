import type { InputAccess } from "../../../data/backup/unpack/input.ts";
import type { ClusterOptions } from "../context.ts";

/** Where a relative path starts, and the keys for an encrypted file. A `Context` is one. */
export interface Reader {
  readonly cwd: string;
  readonly options: Pick<ClusterOptions, "vaults">;
}

export const inputAccessOf = ({ options }: Reader): InputAccess => ({
  keys: options.vaults,
  openBucket: async (spec) => (await import("../../../world/open-backups.ts")).openSnapshotBucket(spec),
});
