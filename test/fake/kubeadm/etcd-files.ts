/**
 * A restore and a recovery of nodes read and write etcd's own formats on the operator's machine. These functions
 * translate between those and the identity that a fake member has on its disk. The data has no keys.
 */
import { mkdtempSync, readFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, posix } from "node:path";
import type { ListedMember } from "../../../src/adapters/etcd/cluster.ts";
import { readWalIdentity } from "../../../src/adapters/etcd/wal-identity.ts";
import { parseSnapshot, snapshotFile, snapshotName } from "../../../src/adapters/etcd/wal/raft-snapshot.ts";
import type { RaftSnapshot } from "../../../src/adapters/etcd/wal/raft-snapshot.ts";
import { emptyV2Store, membershipIn, parseV2Store } from "../../../src/adapters/etcd/wal/v2-store.ts";
import { v2StoreJson, withMembership } from "../../../src/adapters/etcd/wal/v2-store.ts";
import { firstSegment, segmentFrames } from "../../../src/adapters/etcd/wal/write-log.ts";
import type { HostAction } from "../../../src/adapters/host/host.ts";
import { inWorkFolder } from "../../../src/base/files/work-folder.ts";
import { makeDataFolder, setDatabaseState } from "../../../src/data/salvage/data-folder.ts";
import { writeEmptyDatabase, writeRaftFiles } from "../../../src/data/salvage/data-folder.ts";
import { filesOf } from "../../../src/data/salvage/salvage.ts";
import { storeIn } from "../../../src/engine/recovery/read-store.ts";
import type { World } from "../../../src/world/world.ts";
import { placeOf, readIdentity, writeIdentity } from "../fake-identity.ts";
import type { FakeMachine } from "../fake-machine.ts";
import { firstIndex } from "../fake-replica.ts";

const position = { term: 2n, index: BigInt(firstIndex) };

export const emptyDatabase = await inWorkFolder(async (folder) => {
  const path = join(folder, "db");
  await writeEmptyDatabase(path);
  const blank = readFileSync(path);
  setDatabaseState(path, { ...position, membership: { members: [], removed: [], clusterVersion: undefined } });
  return { blank, bytes: readFileSync(path), hash: storeIn(path).store?.hash ?? { hash: 0, compactRevision: 0n } };
});

function snapshotOf(members: readonly ListedMember[], term = position.term): RaftSnapshot {
  const v2Store = v2StoreJson(withMembership(emptyV2Store, { members, removed: [], clusterVersion: undefined }));
  const idsOf = (areLearners: boolean): string[] =>
    members.filter(({ isLearner }) => isLearner === areLearners).map(({ id }) => id);
  return { ...position, term, voters: idsOf(false), learners: idsOf(true), v2Store };
}

/** The files of a node's member, by path; none without data. */
export function etcdFilesOn(machine: FakeMachine): Map<string, Uint8Array> {
  const identity = readIdentity(machine.files, placeOf(machine.member));
  if (identity === undefined) return new Map();
  const folder = `${machine.member.paths.data}/member`;
  if (identity.isBlank === true)
    return new Map([
      [`${folder}/wal/${firstSegment}`, Buffer.concat([...segmentFrames(identity, undefined, [])])],
      [`${folder}/snap/db`, emptyDatabase.blank],
    ]);
  const snapshot = snapshotOf(machine.listedBy(identity));
  return new Map([
    [`${folder}/wal/${firstSegment}`, Buffer.concat([...segmentFrames(identity, snapshot, [])])],
    [`${folder}/snap/${snapshotName(snapshot)}`, snapshotFile(snapshot)],
    [`${folder}/snap/db`, emptyDatabase.bytes],
  ]);
}

/** The log arrives last, and makes the staged folder that of a member. */
export function receiveFile({ files, member }: FakeMachine, action: Extract<HostAction, { do: "receive-file" }>): void {
  const { staged, name, source, owner, group } = action;
  const bytes = readFileSync(source.file);
  const wal = name.startsWith("member/") ? undefined : `${staged}/new`;
  const data = wal === undefined ? `${staged}/new` : `${member.paths.data}.aside-staged/new`;
  files.makeFolder(posix.dirname(`${staged}/new/${name}`), "0700", owner, group);
  const kept = `${data}/member/snap/received.snap`;
  if (name.endsWith(".snap")) files.write(kept, bytes, { mode: "0600", owner, group });
  if (!name.endsWith(".wal")) return;
  const [identity, snapshot] = [readWalIdentity(bytes), parseSnapshot(files.read(kept) ?? new Uint8Array())];
  if (identity === undefined || snapshot === undefined) throw new Error(`etcd cannot start on ${data}`);
  const { members } = membershipIn(parseV2Store(snapshot.v2Store));
  const voters = members.map(({ id, name: member, peerUrls }) => ({ id, name: member, peerUrl: peerUrls[0] ?? "" }));
  // A recovery keeps the cluster ID, and a restore has a new one.
  const history = snapshot.term > 1n ? `term ${snapshot.term}` : undefined;
  writeIdentity(files, { data, wal }, { ...identity, voters, history }, action);
}

export const salvage: NonNullable<World["salvage"]> = async ({ name, peer }, order) => {
  const folder = mkdtempSync(join(tmpdir(), "quorate-salvaged-"));
  const alone = { id: order.memberId, name, peerUrls: [peer.url], clientUrls: [], isLearner: false };
  await makeDataFolder(folder);
  await writeRaftFiles(folder, order, snapshotOf([alone], BigInt(order.term)));
  const files = await filesOf(folder, false);
  return { files, tryOut: async () => undefined, remove: () => rm(folder, { recursive: true, force: true }) };
};
