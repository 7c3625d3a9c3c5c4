/** The backups in the vaults. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { adviseOnBackups } from "../../../diagnosis/advise/judges/backups.js";
import type { BackupRow as CatalogueRow } from "../../../data/backup/rows.js";
import { backupOf, defaultVault } from "../../../cluster-file/backup-spec.js";
import type { Spec } from "../../../cluster-file/spec.js";
import { backupState } from "../../../use-cases/backup/backup-state.js";
import type { World } from "../../../world/world.js";
import type { AdviceState, BackupRow, BackupsState } from "../state.js";

export interface VaultsState {
  readonly state?: BackupsState;
  /** What `quorate advise` says about these backups. */
  readonly advice?: readonly AdviceState[];
  readonly due?: "backup" | "proof" | undefined;
  /** When `state.list` was read. */
  readonly listedAt?: number | undefined;
  /** Why a vault cannot be read. */
  readonly error?: string | undefined;
}

const mostListed = 50;
const listAgainMs = 3_600_000;

/** Each listed backup costs requests, so the older ones are read only hourly, or when the newest have changed. */
export async function observeVaults(spec: Spec, world: World, before: VaultsState = {}): Promise<VaultsState> {
  if (spec.backup === undefined && !existsSync(join(spec.stateDir, defaultVault))) return {};
  const { backups, latest, proven, due, overdue, problems } = await backupState(world, { recent: true });
  const known = before.state?.list ?? [];
  const isSame = JSON.stringify(backups.slice(0, 1).map(rowOf)) === JSON.stringify(known.slice(0, 1));
  const keeps = isSame && Date.now() - (before.listedAt ?? 0) < listAgainMs;
  const { everyMs, to } = backupOf(spec);
  return {
    ...{ due, listedAt: keeps ? before.listedAt : Date.now() },
    advice: spec.backup === undefined ? [] : adviseOnBackups({ overdue, problems }),
    error: problems.find(({ code }) => !code.startsWith("E_BACKUP_"))?.message,
    state: {
      ...{
        everyMs,
        overdue: overdue.length > 0,
        latest: latest && rowOf(latest),
        latestProven: proven && rowOf(proven),
      },
      list: keeps ? known : (await backupState(world)).backups.slice(0, mostListed).map(rowOf),
      vaults: to.map(({ url }) => ({ name: url, error: problems.find(({ vault }) => vault === url)?.message })),
    },
  };
}

const rowOf = ({ name, takenAt, bytes, revision, copies, provenAt, rtoMs, stale }: CatalogueRow): BackupRow => ({
  ...{ name, at: Date.parse(takenAt), bytes, revision, rtoMs, vaults: copies.map(({ vault }) => vault) },
  proof:
    provenAt !== undefined
      ? "proven"
      : copies.some(({ damage }) => damage !== undefined)
        ? "failed"
        : stale === undefined
          ? "none"
          : "stale copy",
  provenAt: provenAt === undefined ? undefined : Date.parse(provenAt),
});
