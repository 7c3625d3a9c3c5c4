/** Writes the Raft state of a data folder on this machine: its log, its snapshot, and their part of the database. */
import { mkdir, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { ListedMember } from "../../adapters/etcd/cluster.ts";
import { withBoltFile } from "../../adapters/etcd/database/bolt-file.ts";
import { patchBoltFile } from "../../adapters/etcd/database/bolt-patch.ts";
import { writeBoltFile, type Pair } from "../../adapters/etcd/database/bolt-writer.ts";
import { revisionKey } from "../../adapters/etcd/database/mvcc.ts";
import { sortedByKey } from "../../adapters/etcd/database/snapshot-writer.ts";
import type { WalIdentity } from "../../adapters/etcd/wal-identity.ts";
import type { LogPosition } from "../../adapters/etcd/wal/raft-log.ts";
import { snapshotFile, snapshotName, type RaftSnapshot } from "../../adapters/etcd/wal/raft-snapshot.ts";
import type { Membership } from "../../adapters/etcd/wal/v2-store.ts";
import { firstSegment, segmentFrames, type EntryContent } from "../../adapters/etcd/wal/write-log.ts";
import { KeyValue } from "../../adapters/etcd/proto/kv.ts";

export const partOf = (data: string, part: "snap" | "wal"): string => join(data, "member", part);

export const databaseIn = (data: string): string => join(partOf(data, "snap"), "db");

export async function makeDataFolder(data: string): Promise<void> {
  await rm(data, { recursive: true, force: true });
  for (const part of ["snap", "wal"] as const) await mkdir(partOf(data, part), { recursive: true, mode: 0o700 });
}

export const writeEmptyDatabase = (path: string): Promise<void> =>
  writeBoltFile(path, new Map(["key", "meta"].map((bucket) => [bucket, []])));

export async function writeRaftFiles(
  data: string,
  identity: WalIdentity,
  snapshot: RaftSnapshot | undefined,
  entries: Iterable<EntryContent> = [],
): Promise<void> {
  await writeFile(join(partOf(data, "wal"), firstSegment), segmentFrames(identity, snapshot, entries));
  if (snapshot !== undefined)
    await writeFile(join(partOf(data, "snap"), snapshotName(snapshot)), snapshotFile(snapshot));
}

export interface DatabaseState extends LogPosition {
  readonly membership: Membership;
  readonly clearsAlarms?: boolean;
  /** The new revision. As after etcdutl's bump, etcd compacts up to it when it starts. */
  readonly bumpTo?: bigint | undefined;
  /** They follow all other changes, so their revision is `bumpTo` or a later one. */
  readonly puts?: readonly KeyValue[] | undefined;
}

/** Make the database that of these members at this entry. @throws DamagedDatabase */
export function setDatabaseState(path: string, state: DatabaseState): void {
  const { index, term, membership, clearsAlarms, bumpTo, puts = [] } = state;
  const meta = metaAt(path, index);
  // etcd tells the version of the file by these two, which came with 3.5.
  if (meta.has("term")) meta.set("term", eightBytes(term));
  if (meta.has("confState")) meta.set("confState", Buffer.from(confStateJson(membership.members)));
  if (bumpTo !== undefined) meta.set("scheduledCompactRev", revisionKey(bumpTo));
  const changes = [
    ...(bumpTo === undefined ? [] : [{ key: revisionKey(bumpTo), value: Buffer.alloc(0) }]),
    ...puts.map((put, at) => ({ key: revisionKey(put.modRevision, at + 1), value: encoded(put) })),
  ];
  patchBoltFile(path, {
    replaced: {
      meta: bucketOf([...meta]),
      members: bucketOf(membership.members.map((member) => [member.id, memberJson(member)])),
      members_removed: bucketOf(membership.removed.map((id) => [id, "removed"])),
      ...(clearsAlarms === true && { alarm: [] }),
    },
    appended: changes.length === 0 ? {} : { key: changes },
  });
}

export const encoded = (change: KeyValue): Buffer => Buffer.from(KeyValue.encode(change).finish());

/** Changes only the index of the last applied entry. @throws DamagedDatabase */
export function setAppliedIndex(path: string, index: bigint): void {
  patchBoltFile(path, { replaced: { meta: bucketOf([...metaAt(path, index)]) } });
}

function metaAt(path: string, index: bigint): Map<string, Buffer> {
  const meta = withBoltFile(
    path,
    (file) => new Map(Array.from(file.entries("meta"), ({ key, value }) => [key.toString(), value])),
    { mayBeCut: true },
  );
  return meta.set("consistent_index", eightBytes(index));
}

const bucketOf = (entries: readonly (readonly [string, string | Buffer])[]): Pair[] =>
  sortedByKey(entries.map(([key, value]) => ({ key: Buffer.from(key), value: Buffer.from(value) })));

function eightBytes(number: bigint): Buffer {
  const bytes = Buffer.alloc(8);
  bytes.writeBigUInt64BE(number);
  return bytes;
}

/** IDs are JSON numbers of 64 bits, which JSON.stringify cannot write. */
const decimalId = ({ id }: ListedMember): string => String(BigInt(`0x${id}`));

const confStateJson = (members: readonly ListedMember[]): string =>
  `{"voters":[${members.map(decimalId).join(",")}],"auto_leave":false}`;

function memberJson(member: ListedMember): string {
  const rest = JSON.stringify({ peerURLs: member.peerUrls, name: member.name, clientURLs: member.clientUrls });
  return `{"id":${decimalId(member)},${rest.slice(1)}`;
}
