/**
 * Merges the small segments of a chain. It copies stored bytes, so it needs no key to decrypt. An object is removed
 * only after a merged segment with its revisions was read back from the same vault, and no two segments replace each
 * other. So a merge needs no lock: it can end at any point, and can run beside writers, readers and other merges.
 */
import { createPublicKey } from "node:crypto";
import type { Backup } from "../backup/backup.ts";
import { asFailure } from "../backup/failure.ts";
import type { Store } from "../backup/store.ts";
import { removeInBatches } from "../../adapters/vault/in-bulk.ts";
import type { Vault } from "../../adapters/vault/vault.ts";
import type { MergeRow } from "./events.ts";
import { readListing, type Listing, type Segment } from "./listing.ts";
import { groupsIn, outermostIn, replaces } from "./merge-groups.ts";
import { isSameSegment, trusting } from "./read-segment.ts";
import { readOwn, writeMerged, type MergeOptions } from "./write-merged.ts";

export interface ChainMergeOptions extends MergeOptions {
  /** See `groupsIn`. */
  readonly isComplete: boolean;
  /** The limit of one group, and the number after which no further group begins. */
  readonly mostSegments?: number | undefined;
  /** Called with the number of segments that were read so far. */
  readonly progress?: ((read: number) => void) | undefined;
}

/** @throws QuorateError E_VAULT, E_BACKUP_KEY, E_INTERRUPTED; a vault that refuses to remove objects is no error */
export async function mergeChain(
  opened: Store,
  vault: Vault,
  backup: Backup,
  options: ChainMergeOptions,
): Promise<MergeRow> {
  const { signal, mostSegments = Infinity } = options;
  // A merge signs anew, so it takes only what the same key has signed.
  const store = trusting(opened, [createPublicKey(await opened.keys.signer())]);
  const listing = await readListing(vault, backup.name, BigInt(backup.manifest.revision), signal);
  const row = { vault: vault.url, backup: backup.name, read: 0, written: 0, removed: 0 };
  let keptFor: string | undefined;
  let isRefused = false;
  async function removeReplaced(merged: Segment): Promise<void> {
    const names = [...listing.objectsWithin(merged)].filter((one) => replaces(merged, one)).map(({ name }) => name);
    const [newest] = names;
    if (newest === undefined || isRefused) return;
    if (await vault.isLocked(newest, signal)) keptFor ??= "locked";
    else if ((await readOwn(store, merged, options)) !== undefined) {
      const failure = await removeInBatches(vault, names, signal).catch(asFailure);
      isRefused = failure !== undefined;
      if (failure === undefined) row.removed += names.length;
      else keptFor = failure.message;
    }
  }
  let tried = 0;
  let inUse: readonly Segment[] = [];
  try {
    for (const merged of outermostIn(listing)) {
      inUse = [merged];
      await removeReplaced(merged);
    }
    for (inUse of groupsIn(listing, options.isComplete, options.mostSegments)) {
      const written = await writeMerged(store, listing, inUse, options);
      for (const merged of written) await removeReplaced(merged);
      row.written += written.length;
      if (written.length > 0) row.read += inUse.length;
      tried += inUse.length;
      options.progress?.(tried);
      if (tried >= mostSegments) break;
    }
  } catch (error) {
    if (asFailure(error).code !== "E_VAULT" || !(await isAnyGone(listing, inUse, signal))) throw error;
  }
  return { ...row, keptFor };
}

/** Whether another merge, or retention, was faster. */
async function isAnyGone({ vault, backup }: Listing, used: readonly Segment[], signal?: AbortSignal): Promise<boolean> {
  const now = await readListing(vault, backup, undefined, signal);
  return used.some((segment) => !now.containing(segment.first).some((one) => isSameSegment(one, segment)));
}
