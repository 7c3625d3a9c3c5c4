/**
 * Lets etcd itself apply log entries, so that their compares, revisions and indexes come out as on the member.
 * etcd applies committed entries without a leader. It gets none here, so it expires no lease and writes nothing else.
 */
import { readdir, readFile, rename } from "node:fs/promises";
import { join } from "node:path";
import { asAnsweredBy } from "../../adapters/etcd/wal/as-answered.ts";
import { hasRecord, snapshotRecordAt, type AwaitedRecord } from "../../adapters/etcd/wal/awaited-record.ts";
import type { WalIdentity } from "../../adapters/etcd/wal-identity.ts";
import { parseSnapshot, snapshotAt, snapshotsAmong, type RaftSnapshot } from "../../adapters/etcd/wal/raft-snapshot.ts";
import { parseV2Store, type Membership, type V2Store } from "../../adapters/etcd/wal/v2-store.ts";
import type { EntryContent } from "../../adapters/etcd/wal/write-log.ts";
import { cutOffEntry, cutOffMembers, cutOffSnapshot, cutOffUrl } from "./cut-off.ts";
import {
  databaseIn,
  makeDataFolder,
  partOf,
  setDatabaseState,
  writeEmptyDatabase,
  writeRaftFiles,
} from "./data-folder.ts";
import { nowhere, runUntil, type Program } from "../backup/throw-away.ts";

export interface Replaying {
  readonly program: Program;
  readonly identity: WalIdentity;
  /** A folder to create, in a private one. */
  readonly data: string;
}

/** How etcd is run on a data folder that was written for a replay. */
export interface Replay {
  /** Index of the last entry to apply. */
  readonly last: bigint;
  /** etcd appends this to its WAL when its database has that entry. Newer versions write no `.snap` file beside it. */
  readonly record: AwaitedRecord;
  readonly flags: readonly string[];
}

/** etcd raises the TTL of a lease to 1.5 election timeouts, and stores that. Here it is one second, the least TTL. */
const keepingLeases = ["--election-timeout=600"];

/** The v2 store keeps its own members, of which one may be a quorum. */
const lateElection = ["--election-timeout=50000"];

/** Apply requests of the v3 API to a database of this machine. @throws QuorateError E_SCRATCH_ETCD; DamagedDatabase */
export async function replayV3(
  replaying: Replaying,
  database: string,
  clusterVersion: string | undefined,
  entries: readonly EntryContent[],
): Promise<void> {
  const { data, identity } = replaying;
  await makeDataFolder(data);
  await rename(database, databaseIn(data));
  const replay = await writeV3Replay(data, identity, clusterVersion, entries);
  await run(replaying, replay, async () => (await hasRecord(partOf(data, "wal"), replay.record)) || undefined);
  await rename(databaseIn(data), database);
}

/** Makes a data folder, which has only its database, one on which etcd applies these requests. @throws DamagedDatabase */
export function writeV3Replay(
  data: string,
  identity: WalIdentity,
  clusterVersion: string | undefined,
  entries: readonly EntryContent[],
): Promise<Replay> {
  const self = { id: identity.memberId, name: "replay", peerUrls: [nowhere], clientUrls: [], isLearner: false };
  // With a second voter that never answers, it wins no election, however soon it begins one.
  const absent = { ...self, id: self.id === "1" ? "2" : "1", name: "absent", peerUrls: [cutOffUrl(nowhere)] };
  const membership: Membership = { members: [self, absent], removed: [], clusterVersion };
  const start = snapshotAt({ index: 1n, term: 1n }, membership);
  setDatabaseState(databaseIn(data), { index: start.index, term: start.term, membership });
  const answered = entries.map((entry) => asAnsweredBy(identity.memberId, entry));
  return writeReplay(data, identity, start, answered, keepingLeases);
}

/**
 * @param entries the requests of the v2 API, and all that concern members, since they count in the v2 store's index
 * @throws QuorateError E_SCRATCH_ETCD
 */
export async function replayV2(
  replaying: Replaying,
  snapshot: RaftSnapshot | undefined,
  entries: readonly EntryContent[],
): Promise<V2Store> {
  const { data, identity } = replaying;
  await makeDataFolder(data);
  await writeEmptyDatabase(databaseIn(data));
  if (snapshot !== undefined) {
    const { index, term } = snapshot;
    setDatabaseState(databaseIn(data), { index, term, membership: cutOffMembers(parseV2Store(snapshot.v2Store)) });
  }
  const start = snapshot && cutOffSnapshot(snapshot);
  const replay = await writeReplay(data, identity, start, entries.map(cutOffEntry), lateElection);
  const { v2Store } = await run(replaying, replay, () => snapshotAfter(data, replay.last));
  return parseV2Store(v2Store);
}

/** etcd commits its database and writes a snapshot as soon as it has applied two entries more. */
async function writeReplay(
  data: string,
  identity: WalIdentity,
  start: RaftSnapshot | undefined,
  entries: readonly EntryContent[],
  election: readonly string[],
): Promise<Replay> {
  const empty: EntryContent = { isChange: false, data: new Uint8Array() };
  await writeRaftFiles(data, identity, start, [...entries, empty, empty]);
  const last = (start?.index ?? 0n) + BigInt(entries.length);
  return {
    last,
    record: await snapshotRecordAt(partOf(data, "wal"), [last + 1n, last + 2n], start?.term ?? 1n),
    flags: ["--snapshot-count=1", ...election, "--initial-election-tick-advance=false"],
  };
}

function run<T>({ program, data }: Replaying, { flags }: Replay, result: () => Promise<T | undefined>): Promise<T> {
  return runUntil(program, { data, flags, purpose: "apply the last entries of the log" }, result);
}

/** The newest Raft snapshot in a data directory, if it has more than this entry. */
export async function snapshotAfter(data: string, index: bigint): Promise<RaftSnapshot | undefined> {
  const folder = partOf(data, "snap");
  const [newest] = snapshotsAmong(await readdir(folder));
  const snapshot = newest === undefined ? undefined : parseSnapshot(await readFile(join(folder, newest)));
  return snapshot !== undefined && snapshot.index > index ? snapshot : undefined;
}
