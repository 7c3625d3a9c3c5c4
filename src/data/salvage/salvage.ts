/**
 * Makes the data of a cluster of one from a member's files, on this machine. The member is only read, and may run.
 * The result has the keys, leases and users of the member, a higher revision, term and index, and a log without
 * entries, so that members who join get the whole database.
 */
import { cp, readdir, stat } from "node:fs/promises";
import { join } from "node:path";
import type { MemberSpec } from "../../cluster-file/spec.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { ifEtcdFails, type Member } from "../../adapters/etcd/cluster.ts";
import { DamagedDatabase } from "../../adapters/etcd/database/bolt-meta.ts";
import { membershipIn, withSkippedIndexes, type V2Store } from "../../adapters/etcd/wal/v2-store.ts";
import { temporaryCopyMode } from "../../base/files/copy-mode.ts";
import { workFolder } from "../../base/files/work-folder.ts";
import type { Host } from "../../adapters/host/host.ts";
import { coordinationIn, v2KeysIn, v2StoreWithout } from "../coordination/old-data.ts";
import { leftOutOf } from "../coordination/coordination.ts";
import { checksumsOf, writeChangedBlocks } from "./changed-blocks.ts";
import { databaseIn, makeDataFolder, partOf, setDatabaseState, writeRaftFiles } from "./data-folder.ts";
import { snapFolder } from "./folders.ts";
import { contentOf, completeDatabase, fetchDatabase, gatherV2Store, programIn, type Gathering } from "./gather.ts";
import { leaveOut } from "./leave-out.ts";
import { MemberFiles } from "./member-files.ts";
import { catchUpUsers } from "./recovered-users.ts";
import type { DatabaseCopies, Salvaged, SalvagedFile, SalvageOrder } from "./order.ts";
import { quickElection, runUntil } from "../backup/throw-away.ts";
import { withBoltFile } from "../../adapters/etcd/database/bolt-file.ts";
import { snapshotAt } from "../../adapters/etcd/wal/raft-snapshot.ts";
import { checkDatabase } from "../../adapters/etcd/database/scan-changes.ts";
import { digestOf } from "../../adapters/release/digest.ts";

/** As many as `restore` skips of revisions at the least. */
const skippedV2Indexes = 1_000_000_000;
const deadline = 30_000;

/** See `World.salvage`. @param programs gets the folder with etcd, which sound data may not need */
export async function salvage(
  programs: () => Promise<string>,
  host: Host,
  member: MemberSpec,
  order: SalvageOrder,
  { copyDatabase, kept }: Pick<Gathering, "copyDatabase"> & { readonly kept?: DatabaseCopies | undefined } = {},
): Promise<Salvaged> {
  const program = programIn(programs, order.version);
  const folder = await workFolder();
  const memberFiles = new MemberFiles(host, member, kept);
  const gathering: Gathering = { files: memberFiles, order, program, folder: folder.path, copyDatabase };
  const data = join(folder.path, "new");
  try {
    await makeDataFolder(data);
    await fetchDatabase(gathering, databaseIn(data));
    await kept?.close();
    const original = await originalOf(gathering, member, databaseIn(data));
    await completeDatabase(gathering, databaseIn(data));
    const v2 = await gatherV2Store(gathering);
    const coordination = order.setsBack && coordinationIn(databaseIn(data), v2KeysIn(v2), order.setsBack);
    if (coordination !== undefined)
      await leaveOut(databaseIn(data), leftOutOf(coordination, "v3"), BigInt(order.bumpTo));
    const access = await catchUpUsers(databaseIn(data), order);
    const revision = await makeAlone(data, member, order, coordination ? v2StoreWithout(v2, coordination) : v2);
    const [whole, changes] = await Promise.all([
      filesOf(data, member.host.kind !== "local"),
      original && writeChangedBlocks(databaseIn(data), original.checksums, join(folder.path, "changed-blocks")),
    ]);
    const difference = original && changes && { base: original.path, changes };
    const files = whole.map((one) => (one.file === databaseIn(data) ? { ...one, difference } : one));
    const isSound = order.mends !== true && hasSoundPages(databaseIn(data));
    return {
      files,
      coordination,
      ...access,
      isSound,
      tryOut: () => tryOut(gathering, data, revision),
      remove: () => folder.remove(),
    };
  } catch (error) {
    await folder.remove();
    if (!(error instanceof DamagedDatabase)) throw error;
    throw new QuorateError("E_SNAPSHOT", error.message, { where: member.name });
  }
}

/** The survey has not read the file of a member that runs. */
function hasSoundPages(database: string): boolean {
  try {
    withBoltFile(database, checkDatabase);
    return true;
  } catch (error) {
    if (error instanceof RangeError) return false;
    throw error;
  }
}

/** @returns undefined unless the fetched database is a copy of a file on another machine */
async function originalOf(
  { order, copyDatabase }: Gathering,
  member: MemberSpec,
  fetched: string,
): Promise<{ readonly path: string; readonly checksums: readonly number[] } | undefined> {
  if (member.host.kind === "local" || order.database === undefined || copyDatabase !== undefined) return undefined;
  return { path: join(snapFolder(member), order.database), checksums: await checksumsOf(fetched) };
}

/** @returns the revision with which etcd must start */
export async function makeAlone(data: string, member: MemberSpec, order: SalvageOrder, v2: V2Store): Promise<bigint> {
  const content = contentOf(databaseIn(data));
  if (content.revision < BigInt(order.revision)) {
    const message = `the database of ${member.name} is at revision ${content.revision}, and was at ${order.revision}`;
    throw new QuorateError("E_CHANGED", message);
  }
  const id = order.memberId;
  const self = {
    id,
    name: member.name,
    peerUrls: member.peerUrls ?? [member.peer.url],
    clientUrls: [member.client.url],
    isLearner: false,
  };
  const removed = new Set([...order.removed, ...content.removed, ...membershipIn(v2).removed]);
  removed.delete(id);
  const membership = { members: [self], removed: [...removed], clusterVersion: content.clusterVersion };
  const bumpTo = BigInt(order.bumpTo) > content.revision ? BigInt(order.bumpTo) : undefined;
  const next = BigInt(order.keep) + 1n;
  const index = BigInt(order.index ?? next);
  const position = { index: index > next ? index : next, term: BigInt(order.term) };
  const store = bumpTo === undefined ? v2 : withSkippedIndexes(v2, skippedV2Indexes);
  setDatabaseState(databaseIn(data), { ...position, membership, clearsAlarms: true, bumpTo });
  await writeRaftFiles(data, order, snapshotAt(position, membership, store));
  return bumpTo ?? content.revision;
}

/**
 * The files of a data folder.
 * @param areSent to another machine, which checks their digests @param except the path of one that is left out
 */
export async function filesOf(data: string, areSent: boolean, except?: string): Promise<SalvagedFile[]> {
  const files: SalvagedFile[] = [];
  for (const folder of ["snap", "wal"] as const) {
    for (const name of await readdir(partOf(data, folder))) {
      const file = join(partOf(data, folder), name);
      if (file === except) continue;
      const sha256 = areSent ? await digestOfFile(file) : undefined;
      files.push({ folder, name, file, length: (await stat(file)).size, sha256 });
    }
  }
  return files;
}

export const digestOfFile = async (file: string): Promise<string> => (await digestOf(file)).sha256;

/** At its start, etcd visits every page of the database and decodes every key. */
async function tryOut({ program, order, folder }: Gathering, made: string, revision: bigint): Promise<void> {
  const data = join(folder, "trial");
  await cp(made, data, { recursive: true, mode: temporaryCopyMode }).catch((error: Error) => {
    throw new QuorateError("E_SCRATCH_ETCD", `the new data cannot be copied: ${error.message}`, { where: data });
  });
  const throwAway = { data, flags: quickElection, purpose: "serve the new data" };
  const faults = await runUntil(await program(), throwAway, (member) =>
    faultsOf(member, revision, BigInt(order.term)).catch(ifEtcdFails(undefined)),
  );
  if (faults.length > 0) throw new QuorateError("E_SCRATCH_ETCD", `on the new data, etcd has ${faults.join(", ")}`);
}

async function faultsOf(member: Member, revision: bigint, term: bigint): Promise<string[]> {
  await member.proveQuorum(2_000);
  const status = await member.status(deadline);
  const { members } = await member.memberList(deadline);
  return [
    ...(status.revision < revision ? [`revision ${status.revision} instead of ${revision}`] : []),
    ...(status.raftTerm < term ? [`term ${status.raftTerm} instead of ${term}`] : []),
    ...(members.length === 1 ? [] : [`${members.length} members instead of one`]),
  ];
}
