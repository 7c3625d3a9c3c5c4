/** Restores a snapshot file with etcd's own tool, and serves it from a real etcd on loopback. */
import { constants } from "node:fs";
import { cp, stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { ifEtcdFails, type V2Key } from "../../adapters/etcd/cluster.js";
import { openCluster } from "../../adapters/etcd/grpc-cluster.js";
import { raftSnapshotWith } from "../../adapters/etcd/v2/raft-snapshot.js";
import { invariant } from "../../base/errors/errors.js";
import { workFolder } from "../../base/files/work-folder.js";
import type { EtcdPrograms } from "../../adapters/release/on-path.js";
import { milliseconds } from "../../base/time/monotonic.js";
import { within } from "../../base/time/within.js";
import { compareVersions } from "../../base/versions/versions.js";
import { onFreePort } from "./free-port.js";
import { demandScratchRoom, scratchWalBytes } from "./scratch-room.js";
import { scratchTls } from "./scratch-tls.js";
import type { ScratchEtcd } from "./store.js";
import { tethered } from "./tethered.js";

/** For the restore, and again for the start. */
const timeoutMs = 30 * 60_000;
/** Nobody dials the peer URL of a single member. */
const peerUrl = "https://127.0.0.1:0";
const token = "scratch";
const identity = [
  `--initial-cluster-token=${token}`,
  "--name=scratch",
  "--data-dir=data",
  `--initial-cluster=scratch=${peerUrl}`,
  `--initial-advertise-peer-urls=${peerUrl}`,
];

/** See `World.scratchEtcd`. */
export async function startScratchEtcd(
  { path, tool, version }: EtcdPrograms,
  snapshot: string,
  flags: readonly string[] = [],
  restoreFlags: readonly string[] = [],
  v2Keys?: readonly V2Key[],
): Promise<ScratchEtcd> {
  const folder = await workFolder();
  const undo: (() => Promise<unknown>)[] = [() => folder.remove()];
  const stop = async (): Promise<void> => {
    for (const step of undo.splice(0).reverse()) await step();
  };
  const run = (program: string, argv: readonly string[]) => {
    const child = tethered(join(path, program), argv, folder.path);
    undo.push(child.end);
    return child;
  };
  try {
    const data = join(folder.path, "data");
    const isDirectory = (await stat(snapshot).catch(() => undefined))?.isDirectory() === true;
    invariant(isDirectory || tool !== undefined, "a snapshot comes with a program that restores it");
    const database = await stat(isDirectory ? join(snapshot, "member", "snap", "db") : snapshot).catch(() => undefined);
    demandScratchRoom(folder.path, (database?.size ?? 0) + scratchWalBytes);
    const restore =
      isDirectory || tool === undefined
        ? undefined
        : run(tool, ["snapshot", "restore", snapshot, ...identity, ...restoreFlags]);
    const tls = await scratchTls(folder.path);
    if (restore === undefined) await cp(snapshot, data, { recursive: true, mode: constants.COPYFILE_FICLONE });
    else if ((await within(timeoutMs, restore.ended, "late")) !== 0)
      throw restore.failure(`${tool} ${version} did not restore the snapshot`);
    if (v2Keys !== undefined) await addV2Keys(data, v2Keys);
    const { size } = await stat(join(data, "member", "snap", "db"));
    return await onFreePort(async (url) => {
      const etcd = run("etcd", [
        ...[...identity, ...tls.flags, "--logger=zap", "--log-level=error", "--enable-grpc-gateway=false"],
        ...[`--listen-peer-urls=${peerUrl}`, `--listen-client-urls=${url}`, `--advertise-client-urls=${url}`],
        ...["--heartbeat-interval=10", "--election-timeout=100"],
        `--quota-backend-bytes=${size + 8 * 2 ** 30}`,
        ...(isDirectory ? ["--force-new-cluster"] : []),
        // etcd would otherwise write the whole copy to the disk at its start.
        ...(compareVersions(version, "3.4.9") >= 0 ? ["--unsafe-no-fsync"] : []),
        ...(v2Keys === undefined ? [] : ["--enable-v2"]),
        ...flags,
      ]);
      const cluster = openCluster({ tls: async () => tls.material });
      undo.push(() => cluster.close());
      const member = cluster.member(url);
      const deadline = milliseconds() + timeoutMs;
      while ((await member.proveQuorum(2_000).catch(ifEtcdFails(undefined))) === undefined) {
        if (!etcd.runs() || milliseconds() > deadline) throw etcd.failure(`etcd ${version} did not serve the snapshot`);
        await pause(20);
      }
      return { member, version, stop };
    });
  } catch (error) {
    await stop();
    throw error;
  }
}

/** In the way that a restore adds them to each member's new data. */
async function addV2Keys(data: string, keys: readonly V2Key[]): Promise<void> {
  const { name, bytes } = raftSnapshotWith(keys, { peerUrls: [peerUrl], token }, Date.now());
  await writeFile(join(data, "member", "snap", name), bytes);
}
