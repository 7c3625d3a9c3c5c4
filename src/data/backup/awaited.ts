/** The backups that a location keeps beyond its rules, because another location is still to get them. Pure. */
import type { Vault } from "../../adapters/vault/vault.js";
import type { BackupSpec } from "../../cluster-file/backup-spec.js";
import { soundCopies, type Catalogue } from "./backup.js";
import { retainedIn } from "./restore-points.js";

export interface Awaited {
  /** What a location's `keep` retains, and it is not known to have. The newest first. */
  readonly names: readonly string[];
  /** The location has missed the latest backup too, so the list may grow for ever. */
  readonly isGrowing: boolean;
}

/** @param catalogue has no copies in a location that is unreachable */
export function awaitedBy(to: Vault, catalogue: Pick<Catalogue, "backups" | "refused">, settings: BackupSpec): Awaited {
  const retained = retainedIn(to, catalogue, settings).filter((backup) => soundCopies(backup).length > 0);
  const missing = retained.filter((backup) => !soundCopies(backup).some(({ vault }) => vault === to));
  return { names: missing.map(({ name }) => name), isGrowing: missing[0] === retained[0] };
}

const fewestHeld = 3;

/**
 * A location that stays away must not fill the disk of another one, which therefore holds for it no more backups than
 * it keeps for itself.
 * @param reasons as `reasonsToKeep` gives them for the location that holds the backups
 * @returns the names of the backups that it holds only for others
 */
export function heldFor(others: readonly Awaited[], reasons: ReadonlyMap<string, readonly string[]>): Set<string> {
  const own = [...reasons.values()].filter((keptFor) => keptFor.length > 0);
  return new Set(
    others.flatMap(({ names, isGrowing }) => {
      const surplus = names.filter((name) => reasons.get(name)?.length === 0);
      return isGrowing ? surplus.slice(0, Math.max(own.length, fewestHeld)) : surplus;
    }),
  );
}
