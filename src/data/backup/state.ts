/** Compares the catalogue with the schedule. Pure; the result is plain JSON. */
import type { BackupSpec } from "../../cluster-file/backup-spec.ts";
import { goDuration } from "../../cluster-file/quantities.ts";
import { isAfterBreak, isUsable, type Backup, type Catalogue, type Refused } from "./backup.ts";
import type { VaultProblem } from "./failure.ts";
import { rivalProblems, rivalsIn } from "./histories.ts";
import { rowsOf, type BackupRow } from "./rows.ts";
import { periodic, scheduleOf, type Schedule } from "./schedule.ts";
import type { TakenElsewhere } from "./taken-elsewhere.ts";

export interface BackupState {
  /** The newest first. */
  readonly backups: readonly BackupRow[];
  /** The newest backup that is not known to be damaged, and the newest proven one. */
  readonly latest: BackupRow | undefined;
  readonly proven: BackupRow | undefined;
  /** With a cluster file: the other clusters that have backups in its locations. */
  readonly unlisted?: readonly string[] | undefined;
  /** Directories that were not read, and have backups of a workload with this name on another host. */
  readonly elsewhere?: readonly string[] | undefined;
  /** Without a cluster file: the last backup that this machine has taken, if it lies in none of these locations. */
  readonly takenElsewhere?: TakenElsewhere | undefined;
  /** What the schedule asks for now. */
  readonly due: "backup" | "proof" | undefined;
  /** When the schedule asks for the next backup, in ISO 8601; not in the future when one is due. */
  readonly nextAt?: string | undefined;
  /** The locations that can be read and lack the latest backup, or whose copies were cut short. The schedule fills them. */
  readonly lacking?: readonly string[] | undefined;
  /** One sentence for each thing that the schedule should have done by now. */
  readonly overdue: readonly string[];
  /** Vaults that cannot be read, and backups that are damaged, refused or missing, and a break in the history. */
  readonly problems: readonly VaultProblem[];
}

/** Clocks of different machines may differ by this much. */
const skewMs = 300_000;

/** @param now milliseconds since the epoch @param unfilled the URLs of locations whose copies were cut short */
export function stateOf(
  catalogue: Catalogue,
  settings: BackupSpec,
  now: number,
  unfilled: readonly string[] = [],
): BackupState {
  const { verifyEveryMs, verify } = settings;
  const schedule = scheduleOf(settings);
  const ofProofs = verifyEveryMs === undefined ? undefined : periodic(verifyEveryMs);
  // A time in the future says nothing about an age, and must not hold back the schedule until then.
  const past = (time = ""): number | undefined => (Date.parse(time) <= now + skewMs ? Date.parse(time) : undefined);
  const timeOf = (backup: Backup | undefined): number | undefined => past(backup?.manifest.takenAt);
  const isDue = (last: number | undefined, by: Schedule | undefined): boolean =>
    by !== undefined && (last === undefined || now >= by.dueAfter(last));
  const isOverdue = (last: number | undefined, by: Schedule | undefined): boolean =>
    by !== undefined && (last === undefined || now > by.overdueAfter(last));
  const usable = catalogue.backups.filter(isUsable);
  const [latest, proven] = [usable[0], usable.find(({ proof }) => proof !== undefined)];
  const overdue = settings.to.flatMap(({ url }) => {
    const newest = usable.find(({ copies }) => copies.some(({ vault, damage }) => vault.url === url && !damage));
    const last = timeOf(newest);
    if (catalogue.unreachable.some(({ vault }) => vault === url) || !isOverdue(last, schedule)) return [];
    if (newest === undefined || last !== undefined) return [`${url} has no backup ${schedule?.missed(last)}`];
    return [`the newest backup in ${url} is dated in the future, so its age is unknown`];
  });
  if (latest !== undefined && overdue.length === 0) {
    if (verify && isOverdue(timeOf(proven), schedule))
      overdue.push(`no backup ${schedule?.missed(timeOf(proven))} is restore-tested`);
    else if (isOverdue(past(proven?.proof?.at), ofProofs))
      overdue.push(`no test restore was made in the last ${goDuration(verifyEveryMs ?? 0)}`);
  }
  const lacksProof = verify && schedule !== undefined && latest !== proven;
  const needsProof = latest !== undefined && (lacksProof || isDue(past(proven?.proof?.at), ofProofs));
  const backups = rowsOf(catalogue.backups, now);
  const rowOf = (backup: Backup | undefined) => backups.find(({ name }) => name === backup?.name);
  const damaged = backups.flatMap(({ name, copies }) =>
    copies.flatMap(({ vault, damage }): VaultProblem[] => {
      const message = damage?.includes(name) === false ? `${name}: ${damage}` : damage;
      return message === undefined ? [] : [{ vault, code: "E_BACKUP_DAMAGED", message }];
    }),
  );
  const refused = catalogue.refused.map(({ vault, code, message }) => ({ vault, code, message }));
  const broken = catalogue.backups.slice(0, latest && catalogue.backups.indexOf(latest)).find(isAfterBreak);
  const dueProof = needsProof ? "proof" : undefined;
  // After a break, a timer must not store a copy each time that it asks.
  const lastAt = timeOf(broken ?? latest);
  return {
    backups,
    latest: rowOf(latest),
    proven: rowOf(proven),
    overdue,
    due: isDue(lastAt, schedule) ? "backup" : dueProof,
    ...(schedule && {
      nextAt: new Date(lastAt === undefined ? now : schedule.nextAfter(lastAt)).toISOString(),
      lacking: latest === undefined ? [] : locationsToFill(latest, catalogue, settings, unfilled),
    }),
    problems: [
      ...catalogue.unreachable,
      ...(broken === undefined ? [] : breakProblems(broken)),
      ...rivalProblems(rivalsIn(catalogue)),
      ...refused,
      ...damaged,
    ],
  };
}

/** Whether the latest backup is whole and in every location, and nothing is overdue or wrong. */
export function isScheduleMet({ latest, lacking = [], overdue, problems }: BackupState): boolean {
  const isWhole = latest !== undefined && latest.hasV2Keys !== false && latest.hasControlPlane !== false;
  return isWhole && lacking.length === 0 && overdue.length === 0 && problems.length === 0;
}

/** A location that has lost all its backups may not be mounted. A copy would hide that, and fill the wrong disk. */
function locationsToFill(
  { name, copies }: Backup,
  { backups, unreachable, refused }: Catalogue,
  { to }: BackupSpec,
  unfilled: readonly string[],
): string[] {
  const isEmptied = ({ code, vault: url }: VaultProblem): boolean =>
    code === "E_BACKUP_MISSING" && !backups.some((backup) => backup.copies.some(({ vault }) => vault.url === url));
  const isUnreadable = (one: Refused): boolean => one.name === name && one.code !== "E_BACKUP_MISSING";
  const troubled = [...unreachable, ...refused.filter((one) => isEmptied(one) || isUnreadable(one))];
  const filled = copies.map(({ vault }) => vault.url).filter((url) => !unfilled.includes(url));
  const others = [...filled, ...troubled.map(({ vault }) => vault)];
  return to.map(({ url }) => url).filter((url) => !others.includes(url));
}

/** @param backup one after a break */
export const breakProblems = ({ manifest, copies }: Backup): VaultProblem[] =>
  copies.map(({ vault }) => ({ vault: vault.url, code: "E_BACKUP_BREAK", message: manifest.stale ?? "" }));
