/** The backups in the vaults. */
import { existsSync } from "node:fs";
import { backupOf, keepIn, type BackupSpec } from "../../../cluster-file/backup-spec.ts";
import { specBehind, type Connection } from "../../../cluster-file/connection.ts";
import { rowsOf, type BackupRow as CatalogueRow } from "../../../data/backup/rows.ts";
import { scheduleOf } from "../../../data/backup/schedule.ts";
import { isScheduleMet, type BackupState } from "../../../data/backup/state.ts";
import type { Store } from "../../../data/backup/store.ts";
import { inWords } from "../../../engine/diagnosis/advice/advice.ts";
import { adviseOnBackups } from "../../../engine/diagnosis/advice/checks/backups.ts";
import { dueState } from "../../../jobs/backup/schedule.ts";
import { extendTimelines, listBackups } from "../../../jobs/watch/backups.ts";
import { siteOfCluster } from "../../../platforms/of-cluster.ts";
import type { BackupWorld } from "../../../world/world.ts";
import type { AdviceState, BackupRow, BackupsState, VaultState } from "../state.ts";
import { signsOf, vaultSigns, type BackupSigns } from "./backup-signs.ts";

export interface VaultsState {
  readonly state?: BackupsState;
  /** What `quorate advise` says about these backups. */
  readonly advice?: readonly AdviceState[];
  readonly due?: "backup" | "proof" | undefined;
  readonly lacking?: BackupState["lacking"];
  readonly isScheduleMet?: boolean;
  /** When `state.list` was read. */
  readonly listedAt?: number | undefined;
  /** The rules from which the reasons in `state.list` follow, as JSON. */
  readonly retention?: string;
  /** When they change, the vaults are read again. */
  readonly signs?: BackupSigns;
  /** Why a vault cannot be read. */
  readonly error?: string | undefined;
}

const mostListed = 50;
const listAgainMs = 3_600_000;

/** The settings with their defaults. Without a cluster file, the store chooses the default vault. */
export async function backupSettings(connection: Connection, world: BackupWorld): Promise<BackupSpec> {
  const spec = specBehind(connection);
  return spec === undefined ? (await world.backups()).settings : backupOf(spec);
}

/** Each listed backup costs requests, so the older ones are read only hourly, or when a sign or the newest has changed. */
export async function observeVaults(
  connection: Connection,
  world: BackupWorld,
  before: VaultsState = {},
): Promise<VaultsState> {
  const settings = await backupSettings(connection, world);
  const { to } = settings;
  const ofVaults = vaultSigns(to, mostListed);
  const isUsed =
    connection.backup !== undefined || to.some((vault) => vault.kind === "folder" && existsSync(vault.path));
  if (!isUsed) return { signs: ofVaults };
  const store = await world.backups();
  const { records } = store;
  const signs = { ...ofVaults, ...signsOf(records === undefined ? [] : [records]) };
  const found = await dueState(world);
  const { backups, latest, proven, due, lacking, overdue, problems } = found;
  const known = before.state?.list.map((row) => ({ ...row, keptFor: undefined })) ?? [];
  const isSame = JSON.stringify(backups.slice(0, 1).map(rowOf)) === JSON.stringify(known.slice(0, 1));
  const hasNews = JSON.stringify(signs) !== JSON.stringify(before.signs);
  const vaults = to.map(({ url }): VaultState => {
    const problem = problems.find(({ vault }) => vault === url);
    return { name: url, error: problem?.message, ...(problem && isOfBackup(problem) && { isDamage: true }) };
  });
  const isQuiet = isSame && !hasNews && JSON.stringify(vaults) === JSON.stringify(before.state?.vaults);
  const retention = JSON.stringify([settings.zone, to.map(({ url }) => keepIn(settings, url))]);
  const keeps = isQuiet && retention === before.retention && Date.now() - (before.listedAt ?? 0) < listAgainMs;
  const listed = keeps ? await extended(store, before.state, latest) : await listAll(store);
  return {
    due,
    lacking,
    isScheduleMet: isScheduleMet(found),
    signs,
    retention,
    listedAt: keeps ? before.listedAt : Date.now(),
    advice:
      connection.backup === undefined
        ? []
        : adviseOnBackups({ overdue, problems }).map((draft) => inWords(draft, siteOfCluster(connection))),
    error: problems.find((problem) => !isOfBackup(problem))?.message,
    state: {
      everyMs: scheduleOf(settings)?.everyMs,
      overdue: overdue.length > 0,
      latest: latest && rowOf(latest),
      latestProven: proven && rowOf(proven),
      ...listed,
      vaults,
    },
  };
}

const isOfBackup = ({ code }: { readonly code: string }): boolean => code.startsWith("E_BACKUP_");

type Listed = Pick<BackupsState, "list" | "timelines">;

async function listAll(store: Store): Promise<Listed> {
  const { backups, reasons, timelines } = await listBackups(store);
  const rows = rowsOf(backups.slice(0, mostListed), Date.now());
  return { list: rows.map((row) => ({ ...rowOf(row), keptFor: reasons.get(row.name) })), timelines };
}

async function extended(store: Store, known: Listed | undefined, latest: CatalogueRow | undefined): Promise<Listed> {
  const { list = [], timelines = [] } = known ?? {};
  return { list, timelines: await extendTimelines(store, timelines, latest) };
}

const rowOf = ({ name, takenAt, bytes, revision, copies, provenAt, rtoMs, stale, pin }: CatalogueRow): BackupRow => ({
  ...{ name, at: Date.parse(takenAt), bytes, revision, rtoMs },
  // A damaged copy must not stand beside "restore-tested".
  vaults: copies.filter(({ damage }) => provenAt === undefined || damage === undefined).map(({ vault }) => vault),
  pin,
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
