/**
 * Where the data of one cluster's backups breaks. A writer compares the cluster only with the last backup that it
 * trusts and can reach, so every reader judges the whole list again. Pure.
 */
import { reasonText, type Reason } from "../lineage/compare.ts";
import { isStale, isUsable, type Backup, type Catalogue } from "./backup.ts";
import type { VaultProblem } from "./failure.ts";
import { minuteOf, numberOf } from "./names.ts";
import { inOrder } from "./order.ts";
import { compareBackups, isAmong, seriesOf } from "./succession.ts";

/** Backups of which each has the data of those before it. */
export interface History {
  /** The newest first; never empty. */
  readonly backups: readonly Backup[];
  /** The break at its end, unless the newest backup records that it was accepted. */
  readonly end?: FoundBreak | undefined;
}

export interface FoundBreak {
  /** The first backup that has accepted it, or else the first after it. Later ones may show neither. */
  readonly next: Backup;
  readonly reason: Reason;
  /** Nobody has accepted it, and the newest backup is not shown to have this history's data. */
  readonly isOpen: boolean;
}

interface GrowingHistory extends History {
  readonly backups: Backup[];
}

/** A backup that is judged already, with its history. */
interface Placed {
  readonly backup: Backup;
  readonly history: GrowingHistory;
}

const lastBreakOf = ({ manifest }: Backup): string | undefined => manifest.lineage?.after;

/** Each writer of one run has compared the cluster with an earlier backup of that run, and has found no break. */
const runOf = (backup: Backup): string => `${seriesOf(backup)} ${lastBreakOf(backup) ?? ""}`;

/** @param backups of one cluster, the newest first @returns the present history first; stale copies are in none */
export function historiesOf(backups: readonly Backup[]): History[] {
  const counted = backups.filter((backup) => !isStale(backup));
  const histories: History[] = [];
  const nextInRun = new Map<string, Placed>();
  let next: Placed | undefined;
  for (const [index, backup] of counted.entries()) {
    let history = continuedBy(backup, nextInRun.get(runOf(backup)), next)?.history;
    if (history === undefined) {
      history = { backups: [], end: breakAfter(backup, counted.slice(0, index)) };
      histories.push(history);
    }
    history.backups.push(backup);
    next = { backup, history };
    nextInRun.set(runOf(backup), next);
  }
  return histories;
}

/** Within a run, it is enough that nothing speaks against it. Between two runs, the manifests must show the same data. */
function continuedBy(backup: Backup, inRun: Placed | undefined, next: Placed | undefined): Placed | undefined {
  if (inRun !== undefined && compareBackups(backup, inRun.backup).reason === undefined) return inRun;
  if (next === undefined || hasAccepted(next.backup, backup)) return undefined;
  return compareBackups(backup, next.backup).relation === "continues" ? next : undefined;
}

/** @param later the newest first */
function breakAfter(backup: Backup, later: readonly Backup[]): FoundBreak | undefined {
  const [newest] = later;
  const next = later.at(-1);
  if (newest === undefined || next === undefined) return undefined;
  const { reason } = compareBackups(backup, next);
  if (reason === undefined || hasAccepted(newest, backup)) return undefined;
  const accepting = later.findLast((one) => hasAccepted(one, backup));
  if (accepting !== undefined) return { next: accepting, reason, isOpen: false };
  // The first releases compared nothing, so their users had no way to accept a break.
  const couldBeAccepted = next.manifest.lineage !== undefined || seriesOf(next) !== seriesOf(backup);
  return { next, reason, isOpen: couldBeAccepted && compareBackups(backup, newest).relation !== "continues" };
}

/** Whether the history of a later backup began with a break that was accepted in view of an earlier one. */
export function hasAccepted(later: Backup, earlier: Backup): boolean {
  const last = lastBreakOf(later);
  if (last === undefined || last === lastBreakOf(earlier)) return false;
  if (seriesOf(later) === seriesOf(earlier) || isAmong(later.manifest.lineage?.accepts, earlier)) return true;
  // Writers that run at once share a number and a minute, and a break names only one of their backups.
  return numberOf(last) === numberOf(earlier.name) && minuteOf(last) === minuteOf(earlier.name);
}

/** A history that may be the right one, although it is not the newest. */
export interface Rival {
  /** Its newest backup that is not known to be damaged. */
  readonly backup: Backup;
  /** A sentence about the break. */
  readonly message: string;
}

/** @param backups of any clusters, the newest first */
function rivalsAmong(backups: readonly Backup[]): Rival[] {
  const clusters = [...new Set(backups.map(({ manifest }) => manifest.cluster))];
  const histories = clusters.flatMap((name) =>
    historiesOf(backups.filter(({ manifest }) => manifest.cluster === name)),
  );
  return histories.flatMap(({ backups: own, end }) => {
    const backup = own.find(isUsable);
    if (backup === undefined || end?.isOpen !== true) return [];
    return {
      backup,
      message: `backup ${end.next.name} does not continue backup ${backup.name}: ${reasonText(end.reason)}`,
    };
  });
}

/** Backups under an unknown key may show a rival, but they never settle one among the trusted backups. */
export function rivalsIn(catalogue: Pick<Catalogue, "backups" | "refused">): Rival[] {
  const trusted = rivalsAmong(catalogue.backups);
  return trusted.length > 0 ? trusted : rivalsAmong(withClaims(catalogue));
}

/** @returns the trusted backups and those under unknown keys, the newest first; none when all are trusted */
export function withClaims({ backups, refused }: Pick<Catalogue, "backups" | "refused">): Backup[] {
  const claims = new Map(refused.flatMap(({ name, claim }) => (claim === undefined ? [] : [[name, claim]])));
  return claims.size === 0 ? [] : inOrder([...backups, ...claims.values()]);
}

export const rivalProblems = (rivals: readonly Rival[]): VaultProblem[] =>
  rivals.flatMap(({ backup, message }) =>
    backup.copies.map(({ vault }) => ({ vault: vault.url, code: "E_BACKUP_BREAK", message })),
  );

/**
 * The backups whose revisions mean the same writes as those of one backup. A cluster that was emptied counts the same
 * revisions again under its old ID, while a recovery skips those that it may have lost.
 * @param backups of any clusters, the newest first
 */
export function withRevisionsOf(backups: readonly Backup[], one: Backup): Backup[] {
  const sameId = backups.filter(({ manifest }) => manifest.clusterId === one.manifest.clusterId);
  const spans: Backup[][] = [];
  for (const { backups: own } of historiesOf(sameId)) {
    const span = spans.at(-1) ?? [];
    const next = span.at(-1);
    const reason = own[0] && next && compareBackups(own[0], next).reason;
    if (reason?.kind === "recovered") span.push(...own);
    else spans.push([...own]);
  }
  const related = new Set(spans.find((span) => span.includes(one)) ?? [one]);
  return sameId.filter((backup) => related.has(backup));
}
