/** Archives every change between backups. It only reads from the cluster, so it needs neither a plan nor the lock. */
import { EtcdError, type Member, type MemberStatus } from "../../adapters/etcd/cluster.ts";
import { QuorateError, QuorateErrors } from "../../base/errors/errors.ts";
import { repeating } from "../../base/errors/advice.ts";
import { compareVersions } from "../../base/versions/versions.ts";
import type { Connection } from "../../cluster-file/connection.ts";
import { catchUp, farBehind } from "../../data/archive/catch-up.ts";
import { firstChain, readChain } from "../../data/archive/chain.ts";
import { levelVaults } from "../../data/archive/copy-chain.ts";
import type { ArchiveEvent } from "../../data/archive/events.ts";
import { follow, type Writer } from "../../data/archive/follow.ts";
import { Lag } from "../../data/archive/lag.ts";
import { segmentsPerStep } from "../../data/archive/merge-groups.ts";
import { Merger } from "../../data/archive/merger.ts";
import {
  canBeContinued,
  demandSameHistory,
  HistoryLost,
  positionIn,
  type Position,
} from "../../data/archive/position.ts";
import type { Backup, Catalogue } from "../../data/backup/backup.ts";
import { readCatalogue } from "../../data/backup/catalogue.ts";
import { controlPlaneFailure } from "../../data/backup/control-plane-part.ts";
import { errorOf } from "../../data/backup/failure.ts";
import { highestFirst } from "../../data/backup/names.ts";
import { demandKnownCluster, demandSameCluster } from "../../data/backup/owner.ts";
import { backupState } from "../backup/backup-state.ts";
import { inBackupTurn } from "../backup/backup-turn.ts";
import { sharedForBackup } from "../backup/shared-for-backup.ts";
import { takeBackup, type TakeOptions } from "../backup/take-backup.ts";
import { demandClient } from "../connect/ask-health.ts";
import { currentMember } from "../connect/cluster-keys.ts";
import type { Context } from "../connect/context.ts";
import { explainAccess } from "../connect/explain-access.ts";
import { choosePolicy, deviationText, encryptingAs, policiesIn, type ChosenPolicy } from "../../data/backup/policy.ts";

export interface ArchiveOptions {
  /** Aborting stores what was received, and returns. */
  readonly signal?: AbortSignal | undefined;
  readonly onEvent?: ((event: ArchiveEvent) => void) | undefined;
  /** Return when the archive has caught up, and throw instead of trying again. */
  readonly once?: boolean | undefined;
  /** Longest time for which a change waits for its segment; 5 s by default. */
  readonly intervalMs?: number | undefined;
}

type Needs = Parameters<typeof takeBackup>[1];

/** The backups that the writer takes itself read the shared records, as any other does. */
type WithRecords = Pick<TakeOptions, "readShared">;

/** Intervals between two checks for a newer backup, and for vaults that are back. */
const intervalsPerReview = 12;
/** Milliseconds before another attempt. They are doubled each time, and a snapshot is repeated much less often. */
const [firstPauseMs, longestPauseMs, snapshotPauseMs] = [250, 15_000, 300_000];
/** New backups in a row after which a writer stops racing against compaction for a while. */
const mostSnapshots = 3;
const reviewsPerMerge = segmentsPerStep / intervalsPerReview;
/** With `once`, a long chain is merged over several runs, since the next run waits for this one. */
const mostSegmentsOnce = 1_000;

/** Store every change of the cluster, until the signal is aborted or, with `once`, the archive has caught up. */
export const archive = (context: Context, options: ArchiveOptions = {}): Promise<void> =>
  context.inConnection((connection, world) =>
    runArchive(connection, world, { ...options, readShared: () => sharedForBackup(context, connection) }),
  );

/**
 * Runs until the signal aborts. Failures of members and vaults are reported as events.
 * @throws QuorateError E_BACKUP_KEY at the start; without a cluster file E_CHANGED for another cluster, and E_USAGE
 * for etcd before 3.4; with `once` also E_NO_QUORUM, E_ARCHIVE_WATCH, E_VAULT, and like `takeBackup`
 */
export async function runArchive(
  connection: Connection,
  world: Needs,
  options: ArchiveOptions & WithRecords = {},
): Promise<void> {
  const { signal, once = false, intervalMs = 5_000, onEvent: emit = () => undefined } = options;
  await demandClient(connection, world);
  const { clock } = world;
  let chosen: ChosenPolicy | undefined;
  const store = encryptingAs(await world.backups(), () => chosen);
  demandKnownCluster(store);
  await store.keys.signer();
  const warn: Writer["warn"] = ({ code, message, details }) =>
    emit({ type: "archive-problem", code, message, where: details.where });
  function followPolicy(catalogue: Catalogue): void {
    const next = choosePolicy(store.keys.recipients, policiesIn(catalogue));
    if (next.deviation !== undefined && chosen?.deviation === undefined)
      warn(new QuorateError("E_BACKUP_POLICY", deviationText(next.deviation)));
    chosen = next;
  }
  const writer = {
    store,
    clock,
    intervalMs,
    signal,
    emit,
    warn,
    lag: new Lag(),
    member: () => currentMember(connection, world),
  };
  const merger = new Merger(writer);
  try {
    await keepFollowing(connection, world, { ...writer, merger, once, followPolicy, readShared: options.readShared });
    if (once) await merger.finish();
  } finally {
    await merger.stop();
  }
}

interface RunningWriter extends Writer, WithRecords {
  readonly merger: Merger;
  readonly once: boolean;
  /** New segments are encrypted as the last backups are. @throws QuorateError E_BACKUP_POLICY */
  followPolicy(catalogue: Catalogue): void;
}

async function keepFollowing(connection: Connection, world: Needs, writer: RunningWriter): Promise<void> {
  const { store, clock, signal, emit, warn, intervalMs, merger, once, readShared } = writer;
  const mostSegments = once ? mostSegmentsOnce : undefined;
  const lost = new Map<string, string>();
  let reviews = 0;
  let [pauseMs, snapshots] = [firstPauseMs, 0];
  let position: Position | undefined;
  const isStopped = (): boolean => signal?.aborted === true;
  async function newBackup(member: Member): Promise<Position> {
    // The schedule may have taken one while this writer waited for its turn.
    const stored = await storedPosition(writer, lost);
    if (stored !== undefined) {
      position = stored;
      await demandSameHistory(member, stored);
      return stored;
    }
    const why = [...lost.values()].at(-1) ?? "there is no backup to continue";
    if ((snapshots += 1) > mostSnapshots) {
      [pauseMs, snapshots] = [snapshotPauseMs, mostSnapshots - 1];
      throw new QuorateError("E_ARCHIVE_WATCH", `${mostSnapshots} new backups did not help: ${why}`);
    }
    emit({ type: "archive-snapshot", why });
    const scheduled = (await backupState(world, { recent: true })).due === "backup";
    const taking: TakeOptions = { signal, scheduled, acceptBreak: false, readShared };
    const { backup, failed, verified } = await takeBackup(connection, world, taking);
    for (const problem of [...failed, ...(verified?.problems ?? [])]) warn(errorOf(problem));
    const { controlPlaneMissing } = backup.manifest;
    if (controlPlaneMissing !== undefined) warn(controlPlaneFailure(backup.name, controlPlaneMissing));
    return positionIn(store, await readChain(backup));
  }
  while (!isStopped())
    try {
      const member = await writer.member();
      if (store.connected !== undefined) demandArchivable(store, await member.status(10_000));
      position = await storedPosition(writer, lost);
      if (position === undefined) position = await inBackupTurn(store, signal, () => newBackup(member));
      else await demandSameHistory(member, position);
      const { revision: newest } = await member.status(10_000);
      writer.lag.measure(position, newest, clock.now());
      for (let announced = ""; !isStopped();) {
        const { backup, revision, epoch } = position;
        if (backup.name !== announced)
          emit({ type: "archive-following", backup: backup.name, revision: `${revision}`, epoch });
        announced = backup.name;
        const behind = (await member.status(10_000)).revision - position.revision;
        if (behind > farBehind) await catchUp(writer, member, position, behind);
        await follow(writer, member, position, once ? newest : clock.elapsed() + intervalsPerReview * intervalMs);
        if (isStopped()) return;
        position = await reviewed(writer, member, position);
        if (position.backup.name !== backup.name) merger.start(backup, { isComplete: true, mostSegments });
        else if (once || (reviews % reviewsPerMerge === 0 && !merger.isBusy))
          merger.start(position.backup, { isComplete: false, mostSegments });
        reviews += 1;
        [pauseMs, snapshots] = [firstPauseMs, 0];
        if (once && position.backup.name === announced) return;
      }
    } catch (error) {
      if (error instanceof HistoryLost) {
        lost.set(position?.backup.name ?? "", error.message);
        continue;
      }
      const failure = error instanceof EtcdError ? new QuorateError("E_ARCHIVE_WATCH", error.message) : error;
      if (failure instanceof QuorateError && failure.code === "E_INTERRUPTED") return;
      if (failure instanceof QuorateError && ["E_CHANGED", "E_USAGE"].includes(failure.code)) throw failure;
      if (once || !(failure instanceof QuorateError || failure instanceof QuorateErrors)) throw failure;
      const explained = await explainAccess(failure, connection, world);
      for (const one of explained instanceof QuorateErrors ? explained.problems : [explained]) warn(one);
      await clock.sleep(pauseMs, signal);
      pauseMs = Math.min(2 * pauseMs, longestPauseMs);
    }
}

/** Older versions cannot split a large transaction over several messages of a watch. */
function demandArchivable(store: Writer["store"], { clusterId, version }: MemberStatus): void {
  demandSameCluster(store, clusterId);
  if (compareVersions(version, "3.4.0") >= 0) return;
  throw new QuorateError("E_USAGE", `the archive needs etcd 3.4 or later, and the cluster runs ${version}`, {
    remedies: [repeating`take backups instead: run the same command with \`backup\` in place of \`archive\``],
  });
}

/** @throws QuorateError E_VAULT when no vault answers */
async function backupsOf(writer: RunningWriter, recent = false): Promise<Backup[]> {
  const { store, warn } = writer;
  const catalogue = await readCatalogue(store, { recent });
  const { backups, unreachable } = catalogue;
  if (unreachable[0] !== undefined && unreachable.length === store.vaults.length) throw errorOf(unreachable[0]);
  for (const problem of unreachable) warn(errorOf(problem));
  writer.followPolicy(catalogue);
  return backups.filter(canBeContinued);
}

/** Of a backup that is no longer listed, only the number is known. */
function newerThan(backups: readonly Backup[], name: string): Backup[] {
  const place = backups.findIndex((one) => one.name === name);
  return place >= 0 ? backups.slice(0, place) : backups.filter((one) => highestFirst(one.name, name) < 0);
}

/** The newest chain comes before a newer backup, so that the revisions between the two are archived too. */
async function storedPosition(writer: RunningWriter, lost: ReadonlyMap<string, string>): Promise<Position | undefined> {
  const listed = await backupsOf(writer);
  const later = [...lost.keys()].map((name) => new Set(newerThan(listed, name)));
  const backups = listed.filter((backup) => later.every((some) => some.has(backup)));
  const chain = (await firstChain(backups)) ?? (backups[0] && (await readChain(backups[0])));
  return chain && positionIn(writer.store, chain);
}

/** Moves to a newer backup once that is proven, so that replays stay short and retention can remove the older one. */
async function reviewed(writer: RunningWriter, member: Member, position: Position): Promise<Position> {
  const { store } = writer;
  const isOwn = ({ name }: Backup): boolean => name === position.backup.name;
  const recent = await backupsOf(writer, true);
  const listed = recent.some(isOwn) ? recent : await backupsOf(writer);
  const own = listed.find(isOwn);
  if (own === undefined) throw new HistoryLost(`backup ${position.backup.name} is damaged or unavailable`);
  // A merge may remove a segment while it is copied.
  if (!writer.merger.isBusy) for (const error of (await levelVaults(store, own)).values()) writer.warn(error);
  const newer = newerThan(listed, own.name).find(({ proof }) => proof !== undefined || !store.settings.verify);
  const revision = BigInt(newer?.manifest.revision ?? 0);
  const fits = newer?.manifest.clusterId === own.manifest.clusterId && revision <= position.revision;
  if (fits && !(await member.isCompacted(revision + 1n, 10_000))) return positionIn(store, await readChain(newer));
  return { ...position, backup: own };
}
