/** A file `TERM-INDEX.snap`: Raft's members at one index, and the v2 store (server/etcdserver/api/snap). */
import { crc32c } from "./crc32c.ts";
import { bytesAt, fieldsOf, messageOf, numberAt, numbersIn } from "./fields.ts";
import type { LogPosition } from "./raft-log.ts";
import { BinaryWriter, WireType } from "@bufbuild/protobuf/wire";
import { emptyV2Store, v2StoreJson, withMembership, type Membership, type V2Store } from "./v2-store.ts";

export interface RaftSnapshot extends LogPosition {
  /** Member IDs. */
  readonly voters: readonly string[];
  readonly learners: readonly string[];
  /** JSON. */
  readonly v2Store: Uint8Array;
}

/** The snapshot of these members at this entry. */
export function snapshotAt(
  { index, term }: LogPosition,
  membership: Membership,
  v2: V2Store = emptyV2Store,
): RaftSnapshot {
  const idsOf = (areLearners: boolean): string[] =>
    membership.members.filter(({ isLearner }) => isLearner === areLearners).map(({ id }) => id);
  const v2Store = v2StoreJson(withMembership(v2, membership));
  return { index, term, voters: idsOf(false), learners: idsOf(true), v2Store };
}

export const sixteenDigits = (number: bigint): string => number.toString(16).padStart(16, "0");

export const snapshotName = ({ term, index }: LogPosition): string =>
  `${sixteenDigits(term)}-${sixteenDigits(index)}.snap`;

/** The database that came with a snapshot from the leader, until etcd renames it to `db`. */
export const pendingDatabaseName = (index: bigint): string => `${sixteenDigits(index)}.snap.db`;

/** The snapshots among the names in a folder, newest first. */
export const snapshotsAmong = (names: Iterable<string>): string[] =>
  [...names]
    .filter((name) => /^[0-9a-f]{16}-[0-9a-f]{16}\.snap$/.test(name))
    .sort()
    .reverse();

/** The highest index in the names of snapshots and of their databases. A damaged file still shows it. */
export function highestNamedIndex(names: Iterable<string>): bigint {
  let highest = 0n;
  for (const name of names) {
    const index = BigInt(`0x${/([0-9a-f]{16})\.snap(\.db|\.broken)?$/.exec(name)?.[1] ?? 0}`);
    if (index > highest) highest = index;
  }
  return highest;
}

/** @returns undefined when the file is damaged; etcd then tries an older one */
export function parseSnapshot(file: Uint8Array): RaftSnapshot | undefined {
  const envelope = fieldsOf(file);
  const content = bytesAt(envelope, 2);
  if (content.length === 0 || BigInt(crc32c(content)) !== numberAt(envelope, 1)) return undefined;
  const snapshot = fieldsOf(content);
  const metadata = fieldsOf(bytesAt(snapshot, 2));
  if (metadata === undefined) return undefined;
  const idsAt = (field: number): string[] => numbersIn(bytesAt(metadata, 1), field).map((id) => id.toString(16));
  try {
    return {
      index: numberAt(metadata, 2),
      term: numberAt(metadata, 3),
      voters: idsAt(1),
      learners: idsAt(2),
      v2Store: bytesAt(snapshot, 1),
    };
  } catch {
    return undefined;
  }
}

/** raftpb.ConfState. */
export function confStateOf({ voters, learners }: RaftSnapshot): Uint8Array {
  const writer = new BinaryWriter();
  for (const id of voters) writer.tag(1, WireType.Varint).uint64(BigInt(`0x${id}`));
  for (const id of learners) writer.tag(2, WireType.Varint).uint64(BigInt(`0x${id}`));
  return writer.finish();
}

export function snapshotFile(snapshot: RaftSnapshot): Uint8Array {
  const content = messageOf(snapshot.v2Store, messageOf(confStateOf(snapshot), snapshot.index, snapshot.term));
  return messageOf(BigInt(crc32c(content)), content);
}
