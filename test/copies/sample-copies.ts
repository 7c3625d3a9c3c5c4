/** Copies of a cluster of a, b and c, with WALs as the reader gives them. */
import { BinaryWriter, WireType } from "@bufbuild/protobuf/wire";
import { PutRequest } from "../../src/adapters/etcd/proto/rpc.ts";
import { messageOf } from "../../src/adapters/etcd/wal/fields.ts";
import type { RaftLog } from "../../src/adapters/etcd/wal/raft-log.ts";
import { readLog } from "../../src/adapters/etcd/wal/read-log.ts";
import { segmentFrames, type EntryContent } from "../../src/adapters/etcd/wal/write-log.ts";
import type { Copy, Store } from "../../src/engine/copies/copy.ts";

const request = (field: number, body: Uint8Array): EntryContent => ({
  isChange: false,
  data: new BinaryWriter().tag(field, WireType.LengthDelimited).bytes(body).finish(),
});

export const put = (key: string) =>
  request(4, PutRequest.encode(PutRequest.create({ key: Buffer.from(key) })).finish());
export const puts = (prefix: string, count: number) => Array.from({ length: count }, (_, n) => put(`${prefix}${n}`));
export const addUser = request(1_100, messageOf(Buffer.from("app")));
export const logIn = request(1_012, messageOf(Buffer.from("app")));

/** --force-new-cluster writes no request ID. */
export const removal = (id: string, { isForced = false } = {}): EntryContent => ({
  isChange: true,
  data: messageOf(isForced ? 0n : 77n, 1n, BigInt(`0x${id}`)),
});

/** @param received index of a snapshot from the leader, after which the entries begin */
export function walOf(entries: readonly EntryContent[], received?: bigint): Promise<RaftLog> {
  const snapshot =
    received === undefined ? undefined : { index: received, term: 2n, voters: [], learners: [], v2Store: Buffer.of() };
  return readLog(["0"], async function* () {
    yield* segmentFrames({ clusterId: "f", memberId: "a" }, snapshot, entries);
  });
}

export function storeAt(applied: number, revision: number, ids = "abc", source: Store["source"] = "disk"): Store {
  const members = ids.split("").map((id) => ({ id, name: id, peerUrls: [id], clientUrls: [], isLearner: false }));
  const index = BigInt(applied);
  return { source, consistentIndex: index, commit: index, revision: BigInt(revision), hash: undefined, members };
}

export const stopped = async (id: string, entries: readonly EntryContent[], store: Store): Promise<Copy> => ({
  name: id,
  id,
  store,
  log: await walOf(entries),
});

/** It has applied all entries. @param ids the members that it lists */
export async function serving(id: string, entries: readonly EntryContent[], ids = "abc"): Promise<Copy> {
  const revision = 1 + entries.filter(({ isChange }) => !isChange).length;
  return { name: id, id, store: storeAt(entries.length, revision, ids, "api"), liveLog: await walOf(entries) };
}
