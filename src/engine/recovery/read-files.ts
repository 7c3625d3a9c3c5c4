/** Reads a member's files as etcd does at its start, and finds what keeps it from starting on them. */
import type { RaftLog } from "../../adapters/etcd/wal/raft-log.ts";
import {
  highestNamedIndex,
  pendingDatabaseName,
  snapshotName,
  snapshotsAmong,
  type RaftSnapshot,
} from "../../adapters/etcd/wal/raft-snapshot.ts";
import { compareVersions } from "../../base/versions/versions.ts";
import type { StoredFiles } from "../../data/salvage/member-files.ts";
import { mendDatabase } from "../../data/salvage/mend-database.ts";
import { beginsWithRestore, type Damage } from "../copies/copy.ts";
import { raftMembers } from "./raft-members.ts";
import { storeIn, type StoreOnDisk } from "./read-store.ts";
import type { OpenStore, OpenSurvivor } from "./survivor.ts";

export interface Reading {
  readonly files: StoredFiles;
  /** The version that is to start on them. */
  readonly version: string | undefined;
  /** The database as the running member reports it; undefined when its file has to be read. */
  readonly served: Promise<OpenStore> | undefined;
  /** Where on this machine the database may be put. */
  readonly copy: string;
  readonly isStopped: boolean;
  /** As in `Situation`. */
  readonly mends?: true | undefined;
  /** The state in the outline of the file `db`, which is then neither fetched nor checked. */
  readonly outlined?: OpenStore | undefined;
}

export type FilesRead = Omit<OpenSurvivor, "name" | "id"> & { readonly log: RaftLog };

/**
 * @param known its WAL, or the end of that; by default all of it is read
 * @param listed the result of `list`, if the caller has that
 * @throws QuorateError E_HOST_*, E_SNAPSHOT
 */
export async function readFiles(
  reading: Reading,
  known?: RaftLog,
  listed?: ReadonlyMap<string, number>,
): Promise<FilesRead> {
  const { files, version, served } = reading;
  const [log, sizes] = await Promise.all([known ?? files.readLog(), listed ?? files.list()]);
  const snapshot = await newestSnapshot(files, sizes, log);
  // From 3.7 on, the record in the log is enough.
  const needsNoFile = version !== undefined && compareVersions(version, "3.7.0") >= 0;
  const start = needsNoFile ? log.snapshotIndex : (snapshot?.index ?? 0n);
  const position = snapshot && { index: snapshot.index, term: snapshot.term };
  const found = { log, snapshot: position, namedIndex: highestNamedIndex(sizes.keys()) };
  if (served !== undefined) {
    const store = await served;
    return { ...found, store, database: "db", damage: damageOf(log, start, { store }) };
  }
  const { database, mending, ...onDisk } = await newestDatabase(reading, sizes, start);
  const { store } = onDisk;
  const members = raftMembers(snapshot, log, store?.members ?? [], store?.consistentIndex ?? 0n);
  const knownIds = (store === undefined ? raftMembers(snapshot, log, [], log.commit) : members).map(({ id }) => id);
  return {
    ...found,
    database,
    mending,
    knownIds,
    ...(store !== undefined && store === reading.outlined && { isUnchecked: true }),
    store: store && { ...store, members },
    damage: damageOf(log, start, onDisk),
  };
}

/** A snapshot that a sound log does not record was left by a crash, and etcd ignores it. */
export async function newestSnapshot(
  files: StoredFiles,
  sizes: ReadonlyMap<string, number>,
  log: RaftLog,
): Promise<RaftSnapshot | undefined> {
  const recorded = new Set(log.snapshots.map(snapshotName));
  const isComplete = log.damage?.torn !== false && log.end.segment !== "";
  for (const name of snapshotsAmong(sizes.keys())) {
    const mayBeRecordedEarlier = log.hasUnreadStart === true && highestNamedIndex([name]) < log.firstIndex;
    const isUsed = !isComplete || recorded.has(name) || mayBeRecordedEarlier;
    const snapshot = isUsed ? await files.readSnapshot(name) : undefined;
    if (snapshot !== undefined) return snapshot;
  }
  return undefined;
}

/** A member that ended while it took a snapshot from the leader has that snapshot's database beside its old one. */
async function newestDatabase(
  reading: Reading,
  sizes: ReadonlyMap<string, number>,
  start: bigint,
): Promise<StoreOnDisk & Pick<OpenSurvivor, "database" | "mending">> {
  const own = await readDatabase(reading, sizes, "db");
  const pending = pendingDatabaseName(start);
  if (sizes.has(pending) && (own.store?.consistentIndex ?? 0n) < start) {
    const received = await readDatabase(reading, sizes, pending);
    // etcd opens the old database first.
    if (received.store !== undefined) return { ...received, database: pending, damage: own.damage ?? received.damage };
  }
  if (own.store !== undefined || reading.mends !== true || (sizes.get("db") ?? 0) === 0)
    return { ...own, database: own.store && "db" };
  const { files, version, copy, isStopped } = reading;
  const path = (isStopped ? files.localPath("db") : undefined) ?? `${copy}-db`;
  const mending = await mendDatabase(path, `${copy}-mended`, (onEntry) => files.readLog(0n, onEntry));
  if (mending === undefined) return own;
  return { store: storeIn(`${copy}-mended`, version).store, damage: own.damage, database: "db", mending };
}

async function readDatabase(
  { files, version, copy, isStopped, outlined }: Reading,
  sizes: ReadonlyMap<string, number>,
  name: string,
): Promise<StoreOnDisk> {
  if ((sizes.get(name) ?? 0) === 0)
    return { damage: { kind: "truncated-database", detail: "the file is missing or empty" } };
  if (name === "db" && outlined !== undefined) return { store: outlined };
  const inPlace = isStopped ? files.localPath(name) : undefined;
  if (inPlace === undefined) await files.copy(name, `${copy}-${name}`);
  return storeIn(inPlace ?? `${copy}-${name}`, version);
}

/** @param start index of the snapshot after which etcd replays the log */
function damageOf(log: RaftLog, start: bigint, { store, damage: ofDatabase }: StoreOnDisk): Damage | undefined {
  const { damage, end, firstIndex, lastIndex } = log;
  if (damage?.unknown === true) return { kind: "unknown-format", detail: `its log has ${damage.what}` };
  if (ofDatabase !== undefined || store === undefined) return ofDatabase;
  if (end.segment === "" && damage === undefined && store.consistentIndex === 0n && store.revision <= 1n)
    return { kind: "lost-disk", detail: "it was started on an empty directory, and has no log" };
  if (damage?.torn === false || end.segment === "")
    return { kind: "damaged-wal", detail: damage?.what ?? "it has no segment" };
  if (firstIndex > start + 1n && log.hasUnreadStart !== true) {
    const detail = `its log begins at entry ${firstIndex}, and no sound .snap file has the entries before`;
    return { kind: "lost-snapshot", detail };
  }
  if (start === 0n && beginsWithRestore(log))
    return {
      kind: "lost-snapshot",
      detail: "as a leader, it would give new members its log without the restored keys",
    };
  const applied = `the database has applied entry ${store.consistentIndex}`;
  if (store.consistentIndex < start)
    return { kind: "damaged-database", detail: `the log continues after entry ${start}, and ${applied}` };
  if (store.consistentIndex > lastIndex)
    return { kind: "torn-wal", detail: `it ends at entry ${lastIndex}, and ${applied}` };
  // etcd has joined under its old ID without data, and panics at the leader's first message.
  if (lastIndex === 0n)
    return { kind: "lost-disk", detail: "it was started on an empty directory, and its log has no entry" };
  return damage && { kind: "torn-wal", detail: damage.what };
}
