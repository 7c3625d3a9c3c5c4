import { byHand, joined, onVaults } from "../../base/errors/advice.js";
import { QuorateError } from "../../base/errors/errors.js";
import { isStale, type Backup, type Catalogue } from "./backup.js";
import { errorOf } from "./failure.js";
import { newestFirst, numberOf } from "./names.js";
import { ownAndOthers, ownOrOthers } from "./owner.js";

/**
 * "proven" and "latest" refuse when a newer backup may exist that cannot be read. Otherwise whoever can damage or cut
 * off a vault could choose an old state for the operator.
 * @param which "proven": the newest proven backup. "latest": the newest. Otherwise a name, or the number at its start,
 * which is the only way to choose a stale copy
 * @throws QuorateError E_BACKUP_ABSENT, or why a backup or a vault in the catalogue could not be read
 */
export function chooseBackup(catalogue: Catalogue, which = "proven"): Backup {
  const isNamed = which !== "proven" && which !== "latest";
  const fits = ({ name }: { name: string }): boolean => !isNamed || name === which || numberOf(name) === Number(which);
  const namesOther = isNamed && !catalogue.backups.some(fits);
  const { backups, refused, unreachable } = namesOther ? ownAndOthers(catalogue) : ownOrOthers(catalogue);
  const found = backups.filter((backup) => fits(backup) && (isNamed || !isStale(backup)));
  const choices = new Set(found.map(({ name, manifest }) => (isNamed ? name : manifest.cluster)));
  if (choices.size > 1 && (isNamed || catalogue.isOfOnePlace !== true))
    throw new QuorateError("E_BACKUP_ABSENT", `"${which}" is ambiguous: ${[...choices].join(", ")}`, {
      remedies: [byHand`give the whole name of a backup; ${onVaults("backups")} lists them`],
    });
  const chosen = found.find(({ proof }) => which !== "proven" || proof !== undefined);
  if (isNamed && chosen !== undefined) return chosen;
  const damaged = found.flatMap(({ name, copies }) =>
    copies.every(({ damage }) => damage !== undefined)
      ? copies.map(({ vault, damage = "" }) => ({
          name,
          vault: vault.url,
          code: "E_BACKUP_DAMAGED" as const,
          message: damage,
        }))
      : [],
  );
  const newer = [...refused.filter(fits), ...damaged].filter(
    ({ name }) => !chosen || newestFirst(name, chosen.name) < 0,
  );
  const [doubt] = [...newer, ...unreachable];
  if (doubt !== undefined) {
    const error = errorOf(doubt);
    if (chosen !== undefined)
      error.advise([...error.instructions.remedies, joined("; ", byHand`or name the backup ${chosen.name}`)]);
    throw error;
  }
  if (chosen !== undefined) return chosen;
  const stale = isNamed ? undefined : backups.find(isStale);
  if (found[0] === undefined && stale !== undefined)
    throw new QuorateError("E_BACKUP_ABSENT", "there are only stale copies, which may lack writes or have wrong data", {
      next: `to use the newest of them, name the backup ${stale.name}`,
    });
  if (found[0] === undefined)
    throw new QuorateError("E_BACKUP_ABSENT", `there is no backup${isNamed ? ` ${which}` : ""}`);
  throw new QuorateError("E_BACKUP_ABSENT", "no backup is proven", {
    remedies: [byHand`run ${onVaults("backup", "verify")}, or name the backup ${found[0].name}`],
  });
}
