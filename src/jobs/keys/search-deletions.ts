/** Gathers the history of some keys from every source that can be reached, and finds the deletions in it. */
import type { Member } from "../../adapters/etcd/cluster.ts";
import { covers, spanInName } from "../../adapters/records/history-span.ts";
import { forgetHistory } from "../../adapters/records/saved-histories.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import type { Connection } from "../../cluster-file/connection.ts";
import { isAfterBreak, isStale, isUsable, type Backup, type Catalogue } from "../../data/backup/backup.ts";
import { readCatalogue } from "../../data/backup/catalogue.ts";
import { chooseBackup } from "../../data/backup/choose.ts";
import { asFailure } from "../../data/backup/failure.ts";
import type { Transfer } from "../../data/backup/fetch.ts";
import { withRevisionsOf } from "../../data/backup/histories.ts";
import { inOrder } from "../../data/backup/order.ts";
import { ownAndOthers } from "../../data/backup/owner.ts";
import type { OpenDatabase } from "../../data/keys/open-database.ts";
import { storedKeys } from "../../data/keys/stored-keys.ts";
import { reasonText, type Reason } from "../../data/lineage/compare.ts";
import { candidatesIn, type Candidate } from "../../data/undo/candidates.ts";
import type { HistorySource, KeyHistory, Subject } from "../../data/undo/history.ts";
import { readWals, type MemberPlace, type ReadWal } from "../../data/undo/member-wals.ts";
import type { NamespacePlace } from "../../data/undo/namespace-deletions.ts";
import {
  backupHistories,
  firstRevisionOf,
  snapshotHistory,
  withSavedHistory,
  type SnapshotHistory,
} from "../../data/undo/snapshot-history.ts";
import type { HistoryReading } from "../../data/undo/stored-history.ts";
import { asUnread, ValueBudget } from "../../data/undo/value-budget.ts";
import type { ConnectedWorld } from "../../world/world.ts";
import { currentMember } from "../connect/cluster-keys.ts";
import { breakFromBackup, breakFromHistory, breakFromKeys } from "./cluster-past.ts";
import { saveClusterHistory } from "./save-history.ts";

export interface DeletionSearch extends Transfer {
  readonly subject: Subject;
  readonly place: NamespacePlace | undefined;
  /** In place of the newest backups. */
  readonly backup: string | undefined;
  /** Opens a file that the operator has named, in place of backups. */
  readonly withFile: (<T>(work: (database: OpenDatabase) => Promise<T>) => Promise<T>) | undefined;
  /** The operator has named that file in this way. */
  readonly origin: KeyHistory["origin"];
  /** @throws QuorateError when the members' files cannot be reached */
  withMembers(work: (members: readonly MemberPlace[]) => Promise<ReadWal>): Promise<ReadWal>;
  onSaved(path: string): void;
}

export interface FoundDeletions {
  /** The newest first. */
  readonly candidates: readonly Candidate[];
  /** The one that reaches furthest first. */
  readonly histories: readonly KeyHistory[];
  /** The sources that could not be read, and why: one sentence each. */
  readonly unread: readonly string[];
  /** The saved histories among them that are encrypted for a key which this machine lacks. */
  readonly locked: readonly string[];
}

interface Gathered {
  readonly histories: KeyHistory[];
  readonly unread: string[];
  readonly locked: string[];
}

/** Each takes a download, so an older one must be named. */
const mostBackups = 3;

const etcdHistory: HistorySource = { kind: "history", name: "etcd's history" };

/** @throws like `saveClusterHistory` and `withFile`; QuorateError E_HISTORY_SIZE, and E_BACKUP_* for a named backup */
export async function searchDeletions(
  connection: Connection,
  world: ConnectedWorld,
  search: DeletionSearch,
): Promise<FoundDeletions> {
  const reading = { ...search, budget: new ValueBudget() };
  const gathered: Gathered = { histories: [], unread: [], locked: [] };
  const { histories, unread, locked } = gathered;
  const { history: live, state, restrictions } = await readSnapshots(connection, world, reading, gathered);
  const isWhole = (): boolean =>
    histories.some(({ unit, first, last }) => unit === "revision" && first === 1n && last === live.last);
  const clusterId = await world.clusterId();
  if (!isWhole()) {
    const ofWal = { ...reading, live, term: state.term, restrictions };
    const wal = await search
      .withMembers((members) => readWals(members, clusterId, ofWal))
      .catch((error: unknown) => ({ history: undefined, unread: [`no WAL was read: ${asUnread(error).message}`] }));
    if (wal.history !== undefined) histories.push(wal.history);
    unread.push(...wal.unread);
  }
  if (!isWhole() && search.withFile === undefined)
    await readBackups(
      world,
      { clusterId, live, member: await currentMember(connection, world) },
      reading,
      gathered,
    ).catch((error: unknown) => {
      if (search.backup !== undefined) throw error;
      unread.push(`no backup was read: ${asUnread(error).message}`);
    });
  return { candidates: candidatesIn(histories, search.place), histories, unread, locked };
}

/** @returns the newest: that of the running cluster, or else the named file */
async function readSnapshots(
  connection: Connection,
  world: ConnectedWorld,
  reading: DeletionSearch & HistoryReading,
  { histories, unread, locked }: Gathered,
): Promise<SnapshotHistory> {
  const saved = await saveClusterHistory(connection, world, reading).catch(asFailure);
  if (!(saved instanceof QuorateError)) reading.onSaved(saved.newest);
  const readFile = (database: OpenDatabase): Promise<SnapshotHistory> =>
    snapshotHistory(database, { kind: "backup", name: database.source }, reading);
  const { origin } = reading;
  if (saved instanceof QuorateError) {
    const named = await reading.withFile?.(readFile);
    if (named === undefined) throw saved;
    histories.push({ ...named.history, origin });
    unread.push(saved.message);
    return named;
  }
  const live = await withSavedHistory(saved.newest, (database) => snapshotHistory(database, etcdHistory, reading));
  histories.push({ ...live.history, origin: { file: saved.newest } });
  const member = await currentMember(connection, world);
  const breakFrom = async (database: OpenDatabase, history: KeyHistory): Promise<Reason | undefined> =>
    breakFromHistory(live.history, history) ?? breakFromKeys(member, storedKeys(database));
  function noteUnread(path: string, { code, message }: QuorateError): void {
    const isLocked = code === "E_BACKUP_KEY" && spanInName(path) !== undefined;
    if (isLocked) locked.push(path);
    unread.push(`${path} was not read: ${isLocked ? "it needs --identity with a recipient's key" : message}`);
  }
  for (const path of saved.earlier) {
    if (covers(live.history, spanInName(path))) {
      await forgetHistory(path);
      continue;
    }
    await withSavedHistory(path, async (database) => {
      if (firstRevisionOf(database) >= live.history.first) return forgetHistory(path);
      const { history } = await snapshotHistory(database, etcdHistory, reading);
      const reason = await breakFrom(database, history);
      if (reason === undefined) histories.push({ ...history, origin: { file: path } });
      else unread.push(notContinued(path, reason));
    }).catch((error: unknown) => noteUnread(path, asUnread(error)));
  }
  await reading.withFile?.(async (database) => {
    const { history } = await readFile(database);
    const reason = await breakFrom(database, history);
    if (reason !== undefined) throw notOfPast(database.source, reason);
    histories.push({ ...history, origin });
  });
  return live;
}

const notContinued = (source: string, reason: Reason): string =>
  `the cluster does not continue ${source}: ${reasonText(reason)}`;

const notOfPast = (source: string, reason: Reason): QuorateError =>
  new QuorateError("E_USAGE", notContinued(source, reason), {
    next: "do not name that backup or snapshot in this command. To restore keys from it, use `keys restore`. To restore a namespace from it, leave out --before-deletion",
  });

/** Revisions of another cluster, such as the one before a restore, say nothing about this one. */
async function readBackups(
  world: ConnectedWorld,
  { clusterId, live, member }: { readonly clusterId: string; readonly live: KeyHistory; readonly member: Member },
  reading: DeletionSearch & HistoryReading,
  { histories, unread }: Gathered,
): Promise<void> {
  const store = await world.backups();
  const catalogue = await readCatalogue(store);
  unread.push(...catalogue.unreachable.map(({ vault, message }) => `${vault} was not read: ${message}`));
  const breakFrom = async (backup: Backup): Promise<Reason | undefined> => {
    const reason = await breakFromBackup(member, backup);
    // A recovery skips the revisions that it may have lost, so no number has two meanings.
    return reason?.kind === "recovered" ? undefined : reason;
  };
  const named = reading.backup === undefined ? undefined : chooseBackup(catalogue, reading.backup);
  const ofNamed = named && (await breakFrom(named));
  if (named !== undefined && ofNamed !== undefined) throw notOfPast(`backup ${named.name}`, ofNamed);
  const oldest = histories[0]?.first ?? 0n;
  const all = named === undefined ? ofPresentHistory(catalogue, clusterId).filter(isUsable) : [named];
  const useful = all.filter(({ manifest }) => BigInt(manifest.compactRevision) < oldest);
  for (const backup of useful.slice(0, mostBackups)) {
    const reason = backup === named ? undefined : await breakFrom(backup);
    if (reason !== undefined) {
      unread.push(notContinued(`backup ${backup.name}`, reason));
      continue;
    }
    const read = await backupHistories(store, backup, reading).catch((error: unknown) => {
      if (named !== undefined) throw error;
      return { histories: [], unread: [`backup ${backup.name} was not read: ${asUnread(error).message}`] };
    });
    for (const history of read.histories) {
      const fork = breakFromHistory(live, history);
      if (fork === undefined) histories.push({ ...history, origin: { backup: backup.name } });
      else unread.push(notContinued(history.source.name, fork));
    }
    unread.push(...read.unread);
    if (candidatesIn(histories, reading.place).some(isComplete)) return;
  }
  const [next] = useful.slice(mostBackups);
  if (next !== undefined) unread.push(`backup ${next.name} and older ones were not read; name one to read it`);
}

/** A cluster that was emptied has its old ID, and counts the same revisions again. */
function ofPresentHistory(catalogue: Catalogue, clusterId: string): Backup[] {
  const backups = inOrder(ownAndOthers(catalogue).backups.filter(({ manifest }) => manifest.clusterId === clusterId));
  const newest = backups.find((backup) => !isStale(backup) || isAfterBreak(backup));
  return newest === undefined ? [] : withRevisionsOf(backups, newest);
}

const isComplete = ({ deletion: { mayBeOld, missing, mayLackKeys, isUndone } }: Candidate): boolean =>
  !isUndone && !mayLackKeys && mayBeOld.length + missing.length === 0;
