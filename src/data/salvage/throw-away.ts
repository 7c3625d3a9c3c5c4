/** Runs etcd on a data folder of this machine, where no client and no peer of the cluster can reach it. */
import { stat } from "node:fs/promises";
import { dirname } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { onFreePort } from "../backup/free-port.js";
import { scratchTls } from "../backup/scratch-tls.js";
import { tethered } from "../backup/tethered.js";
import type { Member } from "../../adapters/etcd/cluster.js";
import { openCluster } from "../../adapters/etcd/grpc-cluster.js";
import { compareVersions } from "../../base/versions/versions.js";
import { milliseconds } from "../../base/time/monotonic.js";
import { databaseIn } from "./data-folder.js";

/** A port that nobody can listen on. */
export const nowhere = "https://127.0.0.1:0";
const timeoutMs = 30 * 60_000;

export interface Program {
  /** Path of the binary. */
  readonly etcd: string;
  readonly version: string;
}

export interface ThrowAway {
  /** In a private folder. */
  readonly data: string;
  readonly flags: readonly string[];
  /** Completes "etcd did not …". */
  readonly purpose: string;
}

/** Kills etcd as soon as `attempt` returns something. @throws QuorateError E_SCRATCH_ETCD when etcd ends before */
export const runUntil = <T>(
  program: Program,
  throwAway: ThrowAway,
  attempt: (member: Member) => Promise<T | undefined>,
): Promise<T> => onFreePort((url) => runAt(url, program, throwAway, attempt));

async function runAt<T>(
  url: string,
  { etcd, version }: Program,
  { data, flags, purpose }: ThrowAway,
  attempt: (member: Member) => Promise<T | undefined>,
): Promise<T> {
  const tls = await scratchTls(dirname(data));
  const argv = [
    `--data-dir=${data}`,
    `--listen-peer-urls=${nowhere}`,
    `--listen-client-urls=${url}`,
    `--advertise-client-urls=${url}`,
    `--quota-backend-bytes=${(await stat(databaseIn(data))).size + 8 * 2 ** 30}`,
    "--logger=zap",
    "--log-level=error",
    "--enable-grpc-gateway=false",
    ...(compareVersions(version, "3.4.9") >= 0 ? ["--unsafe-no-fsync"] : []),
    ...tls.flags,
    ...flags,
  ];
  const child = tethered(etcd, argv, dirname(data));
  const cluster = openCluster({ tls: async () => tls.material });
  const deadline = milliseconds() + timeoutMs;
  try {
    for (;;) {
      const result = await attempt(cluster.member(url));
      if (result !== undefined) return result;
      if (!child.runs() || milliseconds() > deadline) throw child.failure(`etcd ${version} did not ${purpose}`);
      await pause(20);
    }
  } finally {
    await cluster.close();
    await child.end();
  }
}
