/**
 * A consistent copy of a member's data, also of one that serves. The Raft snapshot is read first, then the database,
 * then the WAL, so each has at least what the one before it has. No peer URL in the copy leads anywhere.
 */
import { rm, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import type { ListedMember } from "../../adapters/etcd/cluster.ts";
import { withBoltFile } from "../../adapters/etcd/database/bolt-file.ts";
import { authIn } from "../../adapters/etcd/database/stored-auth.ts";
import type { WalIdentity } from "../../adapters/etcd/wal-identity.ts";
import { storedMember } from "../../adapters/etcd/wal/member-changes.ts";
import type { RaftLog } from "../../adapters/etcd/wal/raft-log.ts";
import {
  snapshotFile,
  snapshotName,
  snapshotsAmong,
  type RaftSnapshot,
} from "../../adapters/etcd/wal/raft-snapshot.ts";
import { v2ContentOf } from "../../adapters/etcd/wal/v2-content.ts";
import { emptyV2Store, parseV2Store, v2StoreJson, withMembership } from "../../adapters/etcd/wal/v2-store.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { cutOffDatabase, cutOffSnapshot } from "../salvage/cut-off.ts";
import { databaseIn, makeDataFolder, partOf, writeRaftFiles } from "../salvage/data-folder.ts";
import { contentOf, copyAtRest } from "../salvage/gather.ts";
import type { MemberFiles, StoredFiles } from "../salvage/member-files.ts";
import { copyLog } from "./copy-log.ts";
import type { StoredDatabase, StoredLog } from "./member-data.ts";
import { demandScratchRoom } from "../backup/scratch-room.ts";
import { copyOfMember } from "./room.ts";

type CopiedFiles = StoredFiles & Pick<MemberFiles, "readHead">;

export interface OpenFiles {
  readonly files: CopiedFiles;
  readonly identity: WalIdentity;
}

/** A database that is not read from the member's directory. */
export interface DatabaseSource {
  readonly bytes: number;
  save(to: string): Promise<void>;
}

export interface MemberCopy {
  /** A data directory. */
  readonly data: string;
  readonly database: StoredDatabase;
  /** Absent in the copy of a database alone. */
  readonly log?: StoredLog;
  readonly raft?: { readonly snapshot: RaftSnapshot | undefined; readonly log: RaftLog };
  /** The last of the member's entries. */
  readonly last: bigint;
  /** Why no etcd may be started on it. */
  readonly unfit: string | undefined;
}

const notCutOff = "its data has a peer URL that cannot be replaced, so the preflight check could reach a peer";
const mostAttempts = 3;

/**
 * @param served for a member that runs
 * @param data a path in a work folder
 * @throws QuorateError E_CHANGED, E_HOST_*, E_NO_SPACE, E_SNAPSHOT; DamagedDatabase; errors of the file system
 */
export async function copyMember(
  { files, identity }: OpenFiles,
  served: DatabaseSource | undefined,
  data: string,
): Promise<MemberCopy> {
  const orphans = new Set<string>();
  for (let attempt = 1; ; attempt += 1) {
    const sizes = await files.list();
    const snapshot = await newestSnapshot(files, sizes, orphans);
    const source = served ?? { bytes: sizes.get("db") ?? 0, save: (to: string) => copyAtRest(files, "db", to) };
    const { database, applied, isCutOff } = await copyDatabase(source, data);
    const copied = await copyLog({ files, identity, snapshot, applied, data });
    const { log, last, v2Requests, oldEntries } = copied;
    const isRecorded = snapshot === undefined || log.snapshots.some(({ index }) => index === snapshot.index);
    const gap = gapIn(log, snapshot?.index ?? 0n, applied) ?? (isRecorded ? undefined : "its WAL lacks its snapshot");
    if (gap === undefined) {
      const store = snapshot === undefined ? emptyV2Store : parseV2Store(snapshot.v2Store);
      if (snapshot !== undefined)
        await writeFile(join(partOf(data, "snap"), snapshotName(snapshot)), snapshotFile(cutOffSnapshot(snapshot)));
      const stored = { v2: v2ContentOf(store, v2Requests), v2Requests: v2Requests.length, oldEntries };
      const unfit = isCutOff && copied.isCutOff ? undefined : notCutOff;
      return { data, database, log: stored, raft: { snapshot, log }, last, unfit };
    }
    if (attempt === mostAttempts) throw new QuorateError("E_CHANGED", `its files are damaged or keep changing: ${gap}`);
    // etcd ignores a snapshot that a crash has kept out of the WAL.
    if (!isRecorded) orphans.add(snapshotName(snapshot));
  }
}

async function newestSnapshot(
  files: CopiedFiles,
  sizes: ReadonlyMap<string, number>,
  orphans: ReadonlySet<string>,
): Promise<RaftSnapshot | undefined> {
  for (const name of snapshotsAmong(sizes.keys())) {
    const snapshot = orphans.has(name) ? undefined : await files.readSnapshot(name);
    if (snapshot !== undefined) return snapshot;
  }
  return undefined;
}

/** The record that etcd is just writing may look damaged. Everything up to the database's entry is whole. */
function gapIn(log: RaftLog, start: bigint, applied: bigint): string | undefined {
  if (log.damage?.torn === false) return `its WAL has ${log.damage.what}`;
  if (log.firstIndex > start + 1n) return `its WAL begins at entry ${log.firstIndex}, and no snapshot leads there`;
  if (log.lastIndex < applied) return `its WAL ends at entry ${log.lastIndex}, and its database at ${applied}`;
  return applied < start ? `its database ends at entry ${applied}, and its snapshot at ${start}` : undefined;
}

interface CopiedDatabase {
  readonly database: StoredDatabase;
  readonly applied: bigint;
  readonly term: bigint | undefined;
  readonly isCutOff: boolean;
}

async function copyDatabase(source: DatabaseSource, data: string): Promise<CopiedDatabase> {
  await rm(data, { recursive: true, force: true });
  demandScratchRoom(dirname(data), source.bytes, copyOfMember);
  await makeDataFolder(data);
  const path = databaseIn(data);
  await source.save(path);
  const { consistentIndex, term, revision, clusterVersion, removed } = contentOf(path);
  const stored = withBoltFile(
    path,
    (file) => ({
      members: Array.from(file.entries("members"), ({ key, value }) => storedMember(key.toString(), value)),
      isAuthEnabled: authIn(file).enabled,
    }),
    { mayBeCut: true },
  );
  const database = { ...stored, removed, clusterVersion, revision };
  return { database, applied: consistentIndex, term, isCutOff: cutOffDatabase(path) };
}

/**
 * Where only a database can be had, it gets the files of a member that has just been sent it by its leader.
 * @param memberId by default that of its first member
 * @throws as `copyMember`
 */
export async function copyDatabaseAlone(
  source: DatabaseSource,
  memberId: string | undefined,
  data: string,
): Promise<MemberCopy> {
  const { database, applied, term, isCutOff } = await copyDatabase(source, data);
  const { members, removed, clusterVersion } = database;
  const self = memberId ?? members[0]?.id;
  const copy = { data, database, last: applied };
  if (self === undefined || applied === 0n) return { ...copy, unfit: "its database has no Raft position to start at" };
  const snapshot: RaftSnapshot = {
    index: applied,
    term: term || 1n,
    voters: idsOf(members, false),
    learners: idsOf(members, true),
    v2Store: v2StoreJson(withMembership(emptyV2Store, { members, removed, clusterVersion })),
  };
  const empty = { isChange: false, data: new Uint8Array() };
  await writeRaftFiles(data, { clusterId: "1", memberId: self }, cutOffSnapshot(snapshot), [empty, empty]);
  return { ...copy, unfit: isCutOff ? undefined : notCutOff };
}

const idsOf = (members: readonly ListedMember[], areLearners: boolean): string[] =>
  members.filter(({ isLearner }) => isLearner === areLearners).map(({ id }) => id);
