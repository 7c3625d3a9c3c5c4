/** The copies in one vault, with all that retention needs to know of them. Pure. */
import type { Vault, VaultObject } from "../../adapters/vault/vault.ts";
import { keepIn, type BackupSpec } from "../../cluster-file/backup-spec.ts";
import { isAfterBreak, isExtra, isStale, soundCopies, type Backup, type Catalogue } from "./backup.ts";
import { historiesOf, withClaims } from "./histories.ts";
import { inOrder } from "./order.ts";
import { reasonsToKeep, type RestorePoint } from "./retention.ts";
import type { Store } from "./store.ts";

export interface StoredPoint extends RestorePoint {
  readonly objects: readonly VaultObject[];
}

/** @param catalogue of one cluster in all its vaults */
export function restorePointsIn(
  vault: Vault,
  catalogue: Pick<Catalogue, "backups" | "refused">,
  zone?: string,
): StoredPoint[] {
  const { backups } = catalogue;
  const histories = historiesOf(backups);
  const historyOf = new Map(histories.flatMap((history) => history.backups.map((backup) => [backup, history])));
  // A break must still show when the unknown key before it is trusted one day.
  const firstAfterBreaks = new Set([...histories, ...historiesOf(withClaims(catalogue))].map(({ end }) => end?.next));
  return backups.flatMap((backup) => {
    const copy = backup.copies.find((one) => one.vault === vault);
    if (copy === undefined) return [];
    const history = historyOf.get(backup);
    return {
      name: backup.name,
      takenAt: backup.manifest.takenAt,
      zone,
      isPinned: backup.pin !== undefined,
      isExtra: isExtra(backup),
      objects: copy.objects,
      state: copy.damage ? "damaged" : copy.proof ? "proven" : "unproven",
      isStale: isStale(backup),
      isAfterBreak: isAfterBreak(backup),
      history: history?.backups[0]?.name,
      isRival: history?.end?.isOpen === true,
      showsBreak: firstAfterBreaks.has(backup),
    };
  });
}

/** The backups to which retention applies. What nobody has signed must not change their order. */
export function underRetention(
  { backups, refused }: Catalogue,
  { cluster }: Store,
): Pick<Catalogue, "backups" | "refused"> {
  return {
    backups: inOrder(backups.filter(({ signed, manifest }) => signed && manifest.cluster === cluster)),
    refused,
  };
}

/** The backups that retention would keep in a vault, if that had a copy of every sound one. */
export function retainedIn(
  vault: Vault,
  catalogue: Pick<Catalogue, "backups" | "refused">,
  settings: BackupSpec,
): Backup[] {
  const backups = catalogue.backups.map((backup) => {
    const [source] = soundCopies(backup);
    const isThere = backup.copies.some((copy) => copy.vault === vault);
    return isThere || source === undefined ? backup : { ...backup, copies: [...backup.copies, { ...source, vault }] };
  });
  const points = restorePointsIn(vault, { ...catalogue, backups }, settings.zone);
  const reasons = reasonsToKeep(points, keepIn(settings, vault.url));
  return catalogue.backups.filter(({ name }) => (reasons.get(name)?.length ?? 0) > 0);
}
