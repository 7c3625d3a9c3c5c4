/** The revisions that follow one backup, by the names of its segments. */
import type { Backup } from "../backup/backup.ts";
import { problemIn, type VaultProblem } from "../backup/failure.ts";
import { readListing, type Listing } from "./listing.ts";
import { Segments } from "./segments.ts";

export interface Chain {
  readonly backup: Backup;
  readonly segments: Segments;
  /** Every revision from the backup's to this one is in a segment. */
  readonly end: bigint;
  /** The first revision after missing segments, if any are missing. */
  readonly afterGap: bigint | undefined;
  readonly unreachable: readonly VaultProblem[];
}

export function chainOf(backup: Backup, listed: readonly Listing[], unreachable: readonly VaultProblem[] = []): Chain {
  let end = BigInt(backup.manifest.revision);
  const segments = new Segments(listed, end);
  const { spans } = segments;
  for (const { first, last } of spans) if (first <= end + 1n && last > end) end = last;
  return { backup, segments, end, afterGap: spans.find(({ first }) => first > end)?.first, unreachable };
}

/** Never rejects because of a vault. @throws QuorateError E_INTERRUPTED */
export async function readChain(backup: Backup, signal?: AbortSignal): Promise<Chain> {
  const unreachable: VaultProblem[] = [];
  const listings = backup.copies.map(({ vault }) =>
    readListing(vault, backup.name, BigInt(backup.manifest.revision), signal).catch(
      (error: unknown) => void unreachable.push(problemIn(vault, error)),
    ),
  );
  const listed = (await Promise.all(listings)).filter((listing) => listing !== undefined);
  return chainOf(backup, listed, unreachable);
}

/** The chain of the first of these backups that has segments. */
export async function firstChain(backups: readonly Backup[]): Promise<Chain | undefined> {
  for (const backup of backups) {
    const chain = await readChain(backup);
    if (chain.segments.length > 0 || chain.unreachable.length > 0) return chain;
  }
  return undefined;
}
