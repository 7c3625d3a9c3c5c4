/** Sets and ends the pin of a backup, in every location that has it. */
import { byHand, quorate } from "../../base/errors/advice.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import type { Backup, Catalogue, Pin } from "../../data/backup/backup.ts";
import { readCatalogue } from "../../data/backup/catalogue.ts";
import { chooseBackup } from "../../data/backup/choose.ts";
import { errorOf } from "../../data/backup/failure.ts";
import { demandLabel } from "../../data/backup/label.ts";
import { ownAndEarlier } from "../../data/backup/owner.ts";
import { writePin, type PinWritten } from "../../data/backup/pins.ts";
import type { BackupWorld } from "../../world/world.ts";

export interface Pinned extends PinWritten {
  readonly name: string;
  /** The pin that it has now, and the one that it had. */
  readonly pin: Pin | undefined;
  readonly before: Pin | undefined;
}

/** @param own the backup that is to get the label, if it exists already @throws QuorateError E_USAGE */
export function demandFreeLabel(catalogue: Catalogue, label: string, own?: Backup): void {
  const holder = ownAndEarlier(catalogue).backups.find(({ name, pin }) => pin?.label === label && name !== own?.name);
  if (holder === undefined) return;
  throw new QuorateError("E_USAGE", `backup ${holder.name} has the label ${label} already`, {
    remedies: [byHand`choose another label, or run ${quorate("backup", "unpin", holder.name)}`],
  });
}

/**
 * @param which as for `chooseBackup`
 * @param wanted undefined ends the pin. Without a label, the backup keeps the one that it has
 * @throws QuorateError E_USAGE, like `chooseBackup`, and why no location has taken the change
 */
export async function changePin(
  world: Pick<BackupWorld, "backups" | "clock">,
  which: string,
  wanted: Pin | undefined,
): Promise<Pinned> {
  const label = wanted?.label === undefined ? undefined : demandLabel(wanted.label);
  const store = await world.backups();
  const catalogue = await readCatalogue(store);
  const backup = chooseBackup(catalogue, which);
  if (label !== undefined) demandFreeLabel(catalogue, label, backup);
  const pin = wanted && { label: label ?? backup.pin?.label };
  const change = { name: backup.name, pin, before: backup.pin };
  if (pin === undefined && backup.copies.every(({ pinRecord }) => pinRecord?.isPinned !== true))
    return { ...change, vaults: [], problems: catalogue.unreachable };
  const { vaults, problems } = await writePin(store, backup, pin, world.clock.now());
  if (vaults.length === 0 && problems[0] !== undefined) throw errorOf(problems[0]);
  return { ...change, vaults, problems: [...catalogue.unreachable, ...problems] };
}
