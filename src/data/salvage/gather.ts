/** Brings a member's two stores to this machine, with every entry applied that is to be kept. */
import { rename } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { quorate, repeating, withFile, withoutFile } from "../../base/errors/advice.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { withBoltFile } from "../../adapters/etcd/database/bolt-file.ts";
import { headBytes, metaIn } from "../../adapters/etcd/database/bolt-meta.ts";
import type { LogEntry } from "../../adapters/etcd/wal/raft-log.ts";
import { storeChangedBy } from "../../adapters/etcd/wal/requests.ts";
import { emptyV2Store, parseV2Store, type V2Store } from "../../adapters/etcd/wal/v2-store.ts";
import { writeEmptyDatabase } from "./data-folder.ts";
import type { MemberFiles } from "./member-files.ts";
import { mendDatabase } from "./mend-database.ts";
import type { SalvageOrder } from "./order.ts";
import { replayV2, replayV3, type Replaying } from "./replay.ts";
import { contentIn, type DatabaseContent } from "../backup/snapshot-content.ts";
import type { Program } from "../backup/throw-away.ts";

export interface Gathering {
  readonly files: MemberFiles;
  readonly order: SalvageOrder;
  readonly program: () => Promise<Program>;
  /** A private folder. */
  readonly folder: string;
  /** In place of a copy of the file. */
  readonly copyDatabase?: ((to: string) => Promise<void>) | undefined;
}

const copyAttempts = 10;

/** @param programs gets the folder with etcd; it is called at most once, and only when etcd is needed */
export function programIn(programs: () => Promise<string>, version: string): Gathering["program"] {
  let found: Promise<string> | undefined;
  return async () => ({ etcd: join(await (found ??= programs()), "etcd"), version });
}

/** @throws DamagedDatabase */
export const contentOf = (database: string): DatabaseContent => withBoltFile(database, contentIn, { mayBeCut: true });

/** @param to path of the new file @throws QuorateError E_CHANGED, E_SNAPSHOT; DamagedDatabase */
export async function fetchDatabase({ files, order, copyDatabase }: Gathering, to: string): Promise<void> {
  if (order.database === undefined) await writeEmptyDatabase(to);
  else await (copyDatabase?.(to) ?? copyAtRest(files, order.database, to));
}

/** Mends the fetched file, and applies the log to it. @throws QuorateError E_CHANGED, E_SCRATCH_ETCD; DamagedDatabase */
export async function completeDatabase(gathering: Gathering, to: string): Promise<void> {
  const { files, order } = gathering;
  if (order.mends === true) await mendInPlace(files, to);
  const { consistentIndex, clusterVersion } = contentOf(to);
  const entries = await unappliedEntries(gathering, consistentIndex);
  if (entries.length > 0) await replayV3(await replayingIn(gathering, "v3"), to, clusterVersion, entries);
}

/** The requests of the v3 API that are to be kept, and that a database at this entry lacks. @throws QuorateError E_CHANGED */
export async function unappliedEntries({ files, order }: Gathering, applied: bigint): Promise<LogEntry[]> {
  const keep = BigInt(order.keep);
  if (applied >= keep) return [];
  const { chosen, count } = await entriesAfter(files, applied, keep, ["v3"]);
  if (BigInt(count) !== keep - applied)
    throw new QuorateError("E_CHANGED", `the log does not have all entries from ${applied + 1n} to ${keep}`);
  return chosen;
}

/** @throws QuorateError E_SCRATCH_ETCD */
export async function gatherV2Store(gathering: Gathering): Promise<V2Store> {
  const { files, order } = gathering;
  const snapshot = order.snapshot === undefined ? undefined : await files.readSnapshot(order.snapshot);
  if (!order.replaysV2) return snapshot === undefined ? emptyV2Store : parseV2Store(snapshot.v2Store);
  const entries = await entriesAfter(files, snapshot?.index ?? 0n, BigInt(order.keep), ["v2", "members"]);
  return replayV2(await replayingIn(gathering, "v2"), snapshot, entries.chosen);
}

const replayingIn = async ({ program, order, folder }: Gathering, name: string): Promise<Replaying> => ({
  program: await program(),
  identity: order,
  data: join(folder, name),
});

async function mendInPlace(files: MemberFiles, database: string): Promise<void> {
  const mended = `${database}-mended`;
  if ((await mendDatabase(database, mended, (onEntry) => files.readLog(0n, onEntry))) === undefined)
    throw new QuorateError("E_CHANGED", "the database has other damage than it had in the survey");
  await rename(mended, database);
}

/** A member without a quorum gets no writes, but it may still be compacting. */
export async function copyAtRest(
  files: Pick<MemberFiles, "readHead" | "copy">,
  name: string,
  to: string,
): Promise<void> {
  const transaction = async (): Promise<bigint> => metaIn(await files.readHead(name, headBytes)).transaction;
  for (let attempt = 0; attempt < copyAttempts; attempt += 1) {
    const before = await transaction();
    await files.copy(name, to);
    if ((await transaction()) === before) return;
    await pause(1_000);
  }
  const remedies = [
    withFile(repeating`run ${quorate("stop")}, and the same command again`),
    withoutFile(repeating`stop all members, and run the same command again`),
  ];
  throw new QuorateError("E_CHANGED", "the database keeps changing while it is copied", { remedies });
}

/** @returns the entries for these stores, and the number of all entries in the range */
async function entriesAfter(
  files: MemberFiles,
  after: bigint,
  last: bigint,
  stores: readonly ReturnType<typeof storeChangedBy>[],
): Promise<{ chosen: LogEntry[]; count: number }> {
  const byIndex = new Map<bigint, LogEntry | undefined>();
  await files.readLog(after + 1n, (entry) => {
    if (entry.index <= after || entry.index > last) return;
    const isChosen = stores.includes(storeChangedBy(entry));
    byIndex.set(entry.index, isChosen ? { ...entry, data: Buffer.from(entry.data) } : undefined);
  });
  const chosen = [...byIndex.values()].filter((entry) => entry !== undefined);
  return { chosen: chosen.sort((one, other) => Number(one.index - other.index)), count: byIndex.size };
}
