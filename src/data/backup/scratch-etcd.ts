/** Restores a snapshot file with etcd's own tool, and serves it from a real etcd on loopback. */
import { cp, readFile, stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { ifEtcdFails, type V2Key } from "../../adapters/etcd/cluster.ts";
import { v2StoreOf } from "../../adapters/etcd/v2/store-of-keys.ts";
import { parseSnapshot, snapshotAt, snapshotFile, snapshotName } from "../../adapters/etcd/wal/raft-snapshot.ts";
import { membershipIn, parseV2Store } from "../../adapters/etcd/wal/v2-store.ts";
import { invariant } from "../../base/errors/errors.ts";
import { temporaryCopyMode } from "../../base/files/copy-mode.ts";
import { workFolder } from "../../base/files/work-folder.ts";
import type { EtcdPrograms } from "../../adapters/release/on-path.ts";
import { within } from "../../base/time/within.ts";
import { demandScratchRoom, scratchWalBytes } from "./scratch-room.ts";
import type { ScratchEtcd } from "./store.ts";
import { tethered } from "./tethered.ts";
import { nowhere, quickElection, startUntil, timeoutMs } from "./throw-away.ts";

const identity = [
  "--initial-cluster-token=scratch",
  "--name=scratch",
  `--initial-cluster=scratch=${nowhere}`,
  `--initial-advertise-peer-urls=${nowhere}`,
];

/** See `World.scratchEtcd`. */
export async function startScratchEtcd(
  programs: EtcdPrograms,
  snapshot: string,
  flags: readonly string[] = [],
  restoreFlags: readonly string[] = [],
  v2Keys?: readonly V2Key[],
): Promise<ScratchEtcd> {
  const { path, version } = programs;
  const folder = await workFolder();
  try {
    const data = join(folder.path, "data");
    const isDirectory = (await stat(snapshot).catch(() => undefined))?.isDirectory() === true;
    const database = await stat(isDirectory ? join(snapshot, "member", "snap", "db") : snapshot).catch(() => undefined);
    demandScratchRoom(folder.path, (database?.size ?? 0) + scratchWalBytes);
    if (isDirectory) await cp(snapshot, data, { recursive: true, mode: temporaryCopyMode });
    else await restoreByTool(programs, [snapshot, "--data-dir=data", ...identity, ...restoreFlags], folder.path);
    if (v2Keys !== undefined) await addV2Keys(data, v2Keys);
    const forData = [...(isDirectory ? ["--force-new-cluster"] : []), ...(v2Keys ? ["--enable-v2"] : [])];
    const { member, stop } = await startUntil(
      { etcd: join(path, "etcd"), version },
      { data, flags: [...identity, ...quickElection, ...forData, ...flags], purpose: "serve the snapshot" },
      (started) => started.proveQuorum(2_000).catch(ifEtcdFails(undefined)),
    );
    return { member, version, stop: () => stop().finally(() => folder.remove()) };
  } catch (error) {
    await folder.remove();
    throw error;
  }
}

async function restoreByTool({ path, tool, version }: EtcdPrograms, words: string[], folder: string): Promise<void> {
  invariant(tool !== undefined, "a snapshot comes with a program that restores it");
  const child = tethered(join(path, tool), ["snapshot", "restore", ...words], folder);
  const code = await within(timeoutMs, child.ended, "late").finally(child.end);
  if (code !== 0) throw child.failure(`${tool} ${version} did not restore the snapshot`);
}

/** etcd's tool writes a Raft snapshot with only the member, after the entry that adds it. */
async function addV2Keys(data: string, keys: readonly V2Key[]): Promise<void> {
  const file = join(data, "member", "snap", snapshotName({ term: 1n, index: 1n }));
  const written = parseSnapshot(await readFile(file));
  invariant(written !== undefined, "a restored directory has a Raft snapshot");
  const membership = membershipIn(parseV2Store(written.v2Store));
  await writeFile(file, snapshotFile(snapshotAt(written, membership, v2StoreOf(keys, Date.now()))));
}
