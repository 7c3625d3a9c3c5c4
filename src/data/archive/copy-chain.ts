/** Copies the revisions of a backup's archive that a vault lacks. Each vault merges by itself, so names do not tell. */
import pMap from "p-map";
import { concurrencyOf } from "../../adapters/vault/in-bulk.ts";
import type { Vault } from "../../adapters/vault/vault.ts";
import type { QuorateError } from "../../base/errors/errors.ts";
import type { Backup } from "../backup/backup.ts";
import { copyDocument, copyPart } from "../backup/copy-objects.ts";
import { asFailure } from "../backup/failure.ts";
import type { Transfer } from "../backup/fetch.ts";
import type { Store } from "../backup/store.ts";
import { readChain } from "./chain.ts";
import { readListing, type Listing, type Segment } from "./listing.ts";
import { readHeader, trusting } from "./read-segment.ts";

export interface ChainCopied {
  segments: number;
  bytes: number;
  /** Damaged segments are left out. A vault that fails ends the copy from it. */
  readonly failures: QuorateError[];
}

/** Segments are copied side by side, and a kill leaves a gap only within so many. */
const batchSize = 64;

/** @throws QuorateError E_INTERRUPTED */
export async function copyChain(
  opened: Store,
  backup: Backup,
  to: Vault,
  { signal, progress }: Transfer = {},
): Promise<ChainCopied> {
  const store = trusting(opened, await opened.keys.trusted());
  const copied: ChainCopied = { segments: 0, bytes: 0, failures: [] };
  const list = (vault: Vault): Promise<Listing> =>
    readListing(vault, backup.name, BigInt(backup.manifest.revision), signal);
  async function copySegment(segment: Segment): Promise<void> {
    const way = { from: segment.vault, to, signal };
    const { part } = await readHeader(store, segment);
    await copyPart(way, part);
    await copyDocument(way, segment.name);
    copied.segments += 1;
    copied.bytes += part.size;
    progress?.(copied.bytes, undefined, `copying the archive of ${backup.name}`);
  }
  async function copyFrom(vault: Vault): Promise<void> {
    const [source, there] = await Promise.all([list(vault), list(to)]);
    const parallel = Math.min(concurrencyOf(vault), concurrencyOf(to));
    // It is thrown only when the running copies have ended, since the next location would repeat them.
    let ofVault: QuorateError | undefined;
    async function copyUnlessDamaged(segment: Segment): Promise<void> {
      const failure = ofVault ?? (await copySegment(segment).catch(asFailure));
      if (failure?.code === "E_VAULT") ofVault ??= failure;
      else if (failure !== undefined) copied.failures.push(failure);
    }
    for (const batch of missingIn(there, source)) {
      await pMap(batch, copyUnlessDamaged, { concurrency: parallel });
      if (ofVault !== undefined) throw ofVault;
    }
  }
  for (const { vault } of backup.copies.filter((copy) => copy.vault !== to)) {
    const failure = await copyFrom(vault).catch(asFailure);
    if (failure !== undefined) copied.failures.push(failure);
  }
  return copied;
}

function* missingIn(there: Listing, source: Listing): Generator<Segment[]> {
  const batch: Segment[] = [];
  for (const segment of source) if (!there.covers(segment) && batch.push(segment) === batchSize) yield batch.splice(0);
  yield batch;
}

/** Copy to each vault of a backup the revisions that only others have. @returns the vaults that failed */
export async function levelVaults(store: Store, backup: Backup): Promise<Map<Vault, QuorateError>> {
  const failures = new Map<Vault, QuorateError>();
  if (backup.copies.length < 2) return failures;
  const { listings, spans } = (await readChain(backup)).segments;
  const copies = backup.copies.filter((copy) => listings.some(({ vault }) => vault === copy.vault));
  for (const { vault } of listings.filter((listing) => !spans.every((span) => listing.covers(span)))) {
    const [failure] = (await copyChain(store, { ...backup, copies }, vault)).failures;
    if (failure !== undefined) failures.set(vault, failure);
  }
  return failures;
}
