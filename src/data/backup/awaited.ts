/** The backups that a location keeps beyond its rules, because another location is still to get them. Pure. */
import type { Vault } from "../../adapters/vault/vault.ts";
import type { BackupSpec } from "../../cluster-file/backup-spec.ts";
import { isExtra, soundCopies, type Backup, type Catalogue } from "./backup.ts";
import { numberOf } from "./names.ts";
import { retainedIn } from "./restore-points.ts";

/** What a location's `keep` retains, and it is not known to have. The newest first. */
export interface Awaited {
  /** Those after the last backup that it has got, the regular ones first. They become more for as long as it is away. */
  readonly missed: readonly string[];
  readonly earlier: readonly string[];
}

/**
 * @param catalogue has no copies in a location that is unreachable
 * @param lastStored the number of the last backup that this machine has stored there; 0 for none. Its later
 * backups have higher numbers, also in a new series
 */
export function awaitedBy(
  to: Vault,
  catalogue: Pick<Catalogue, "backups" | "refused">,
  settings: BackupSpec,
  lastStored: number,
): Awaited {
  const isThere = (backup: Backup): boolean => soundCopies(backup).some(({ vault }) => vault === to);
  const retained = retainedIn(to, catalogue, settings).filter((backup) => soundCopies(backup).length > 0);
  const last = retained.findIndex((backup) => isThere(backup) || numberOf(backup.name) <= lastStored);
  const missed = last < 0 ? retained : retained.slice(0, last);
  const earlier = retained.slice(missed.length).filter((backup) => !isThere(backup));
  const regularFirst = missed.toSorted((a, b) => Number(isExtra(a)) - Number(isExtra(b)));
  return { missed: regularFirst.map(({ name }) => name), earlier: earlier.map(({ name }) => name) };
}

const fewestHeld = 3;

/**
 * A location that stays away must not fill the disk of another one, which therefore holds no more of the missed
 * backups than it keeps for itself.
 * @param reasons as `reasonsToKeep` gives them for the location that holds the backups
 * @returns the names of the backups that it holds only for others
 */
export function heldFor(others: readonly Awaited[], reasons: ReadonlyMap<string, readonly string[]>): Set<string> {
  const own = [...reasons.values()].filter((keptFor) => keptFor.length > 0);
  const limit = Math.max(own.length, fewestHeld);
  const surplusOf = (names: readonly string[]): string[] => names.filter((name) => reasons.get(name)?.length === 0);
  return new Set(
    others.flatMap(({ missed, earlier }) => [...surplusOf(missed).slice(0, limit), ...surplusOf(earlier)]),
  );
}
