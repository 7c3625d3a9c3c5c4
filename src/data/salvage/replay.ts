/**
 * Lets etcd itself apply log entries, so that their compares, revisions and indexes come out as on the member.
 * etcd applies committed entries without a leader. It gets none here, so it expires no lease and writes nothing else.
 */
import { readdir, readFile, rename } from "node:fs/promises";
import { join } from "node:path";
import { asAnsweredBy } from "../../adapters/etcd/wal/as-answered.js";
import type { WalIdentity } from "../../adapters/etcd/wal-identity.js";
import { parseSnapshot, snapshotAt, snapshotsAmong, type RaftSnapshot } from "../../adapters/etcd/wal/raft-snapshot.js";
import { parseV2Store, type Membership, type V2Store } from "../../adapters/etcd/wal/v2-store.js";
import type { EntryContent } from "../../adapters/etcd/wal/write-log.js";
import { cutOffEntry, cutOffMembers, cutOffSnapshot } from "./cut-off.js";
import {
  databaseIn,
  makeDataFolder,
  partOf,
  setDatabaseState,
  writeEmptyDatabase,
  writeRaftFiles,
} from "./data-folder.js";
import { nowhere, runUntil, type Program } from "../backup/throw-away.js";

export interface Replaying {
  readonly program: Program;
  readonly identity: WalIdentity;
  /** A folder to create, in a private one. */
  readonly data: string;
}

/** Apply requests of the v3 API to a database of this machine. @throws QuorateError E_SCRATCH_ETCD; DamagedDatabase */
export async function replayV3(
  replaying: Replaying,
  database: string,
  clusterVersion: string | undefined,
  entries: readonly EntryContent[],
): Promise<void> {
  const { data, identity } = replaying;
  const self = { id: identity.memberId, name: "replay", peerUrls: [nowhere], clientUrls: [], isLearner: false };
  const membership: Membership = { members: [self], removed: [], clusterVersion };
  const start = snapshotAt({ index: 1n, term: 1n }, membership);
  await makeDataFolder(data);
  await rename(database, databaseIn(data));
  setDatabaseState(databaseIn(data), { index: start.index, term: start.term, membership });
  const answered = entries.map((entry) => asAnsweredBy(identity.memberId, entry));
  await applyAll(replaying, start, answered);
  await rename(databaseIn(data), database);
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
  const { data } = replaying;
  await makeDataFolder(data);
  await writeEmptyDatabase(databaseIn(data));
  if (snapshot !== undefined) {
    const { index, term } = snapshot;
    setDatabaseState(databaseIn(data), { index, term, membership: cutOffMembers(parseV2Store(snapshot.v2Store)) });
  }
  const { v2Store } = await applyAll(replaying, snapshot && cutOffSnapshot(snapshot), entries.map(cutOffEntry));
  return parseV2Store(v2Store);
}

/** etcd commits its database and writes a snapshot as soon as it has applied two entries more. */
async function applyAll(
  { program, identity, data }: Replaying,
  start: RaftSnapshot | undefined,
  entries: readonly EntryContent[],
): Promise<RaftSnapshot> {
  const empty: EntryContent = { isChange: false, data: new Uint8Array() };
  await writeRaftFiles(data, identity, start, [...entries, empty, empty]);
  const last = (start?.index ?? 0n) + BigInt(entries.length);
  const flags = ["--snapshot-count=1", "--election-timeout=50000", "--initial-election-tick-advance=false"];
  const purpose = "apply the last entries of the log";
  return runUntil(program, { data, flags, purpose }, () => snapshotAfter(data, last));
}

/** The newest Raft snapshot in a data directory, if it has more than this entry. */
export async function snapshotAfter(data: string, index: bigint): Promise<RaftSnapshot | undefined> {
  const folder = partOf(data, "snap");
  const [newest] = snapshotsAmong(await readdir(folder));
  const snapshot = newest === undefined ? undefined : parseSnapshot(await readFile(join(folder, newest)));
  return snapshot !== undefined && snapshot.index > index ? snapshot : undefined;
}
