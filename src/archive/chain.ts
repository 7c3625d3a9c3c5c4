/** The segments that follow one backup, by their names. A name is only a claim until the segment is read. */
import type { Backup } from "../backup/backup.js";
import { problemIn, type VaultProblem } from "../backup/failure.js";
import { archiveFolder } from "../backup/names.js";
import type { Vault, VaultObject } from "../vault/vault.js";

export interface Segment {
  readonly vault: Vault;
  /** The name of its signed header. */
  readonly name: string;
  readonly epoch: number;
  readonly first: bigint;
  readonly last: bigint;
  readonly bytes: number;
}

export interface Chain {
  readonly backup: Backup;
  /** Of all vaults, by first revision. They overlap where two writers ran. */
  readonly segments: readonly Segment[];
  /** Every revision from the backup's to this one is in a segment. */
  readonly end: bigint;
  /** The first revision after missing segments, if any are missing. */
  readonly afterGap: bigint | undefined;
  readonly unreachable: readonly VaultProblem[];
}

export const chainFolder = (backup: string): string => `${archiveFolder}${backup}/`;

/** The segments whose header and content are both listed. */
export function segmentsIn(vault: Vault, objects: readonly VaultObject[]): Segment[] {
  const sizes = new Map(objects.map(({ name, size }) => [name.replace(/\.events(\.gz)?(\.age)?$/, ""), size]));
  return objects.flatMap(({ name }) => {
    const [, epoch, first = "", last = ""] = /\/e(\d{1,12})-(\d{1,19})-(\d{1,19})-[\da-f]+\.jsonl$/.exec(name) ?? [];
    const bytes = sizes.get(name.slice(0, -".jsonl".length));
    if (epoch === undefined || bytes === undefined) return [];
    return [{ vault, name, epoch: Number(epoch), first: BigInt(first), last: BigInt(last), bytes }];
  });
}

export function chainOf(backup: Backup, listed: readonly Segment[], unreachable: readonly VaultProblem[] = []): Chain {
  const segments = listed.toSorted((one, other) => Number(one.first - other.first) || other.epoch - one.epoch);
  let end = BigInt(backup.manifest.revision);
  for (const { first, last } of segments) if (first <= end + 1n && last > end) end = last;
  return { backup, segments, end, afterGap: segments.find(({ first }) => first > end)?.first, unreachable };
}

/** Never rejects because of a vault. */
export async function readChain(backup: Backup): Promise<Chain> {
  const unreachable: VaultProblem[] = [];
  const listings = backup.copies.map(async ({ vault }) => {
    const listed = await vault
      .list(chainFolder(backup.name))
      .catch((error) => void unreachable.push(problemIn(vault, error)));
    return segmentsIn(vault, listed ?? []);
  });
  return chainOf(backup, (await Promise.all(listings)).flat(), unreachable);
}

/** The chain of the first of these backups that has segments. */
export async function firstChain(backups: readonly Backup[]): Promise<Chain | undefined> {
  for (const backup of backups) {
    const chain = await readChain(backup);
    if (chain.segments.length > 0 || chain.unreachable.length > 0) return chain;
  }
  return undefined;
}
