/** Runs etcd on a data folder of this machine, where no client and no peer of the cluster can reach it. */
import { stat } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { onFreePort } from "./free-port.ts";
import { scratchTls } from "./scratch-tls.ts";
import { tethered } from "./tethered.ts";
import type { Member } from "../../adapters/etcd/cluster.ts";
import { openCluster } from "../../adapters/etcd/grpc-cluster.ts";
import { isUnknownVersion } from "../../base/versions/policy.ts";
import { compareVersions } from "../../base/versions/versions.ts";
import { milliseconds } from "../../base/time/monotonic.ts";

/** A port that nobody can listen on. */
export const nowhere = "https://127.0.0.1:0";
export const timeoutMs = 30 * 60_000;
export const quickElection: readonly string[] = ["--heartbeat-interval=10", "--election-timeout=100"];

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

/** What every throw-away etcd runs with, here or on a host. */
export const throwAwayFlags = (version: string): string[] => [
  "--logger=zap",
  "--log-level=error",
  "--enable-grpc-gateway=false",
  // etcd would otherwise write the whole copy to the disk at its start.
  ...(compareVersions(version, "3.4.9") >= 0 ? ["--unsafe-no-fsync"] : []),
];

type Attempt<T> = (member: Member) => Promise<T | undefined>;

interface Started<T> {
  readonly member: Member;
  readonly result: T;
  readonly stop: () => Promise<void>;
}

/** Waits until `attempt` returns something. @throws QuorateError E_SCRATCH_ETCD when etcd ends before */
export const startUntil = <T>(program: Program, throwAway: ThrowAway, attempt: Attempt<T>): Promise<Started<T>> =>
  onFreePort((url) => startAt(url, program, throwAway, attempt));

/** The same, and kills etcd then. */
export async function runUntil<T>(program: Program, throwAway: ThrowAway, attempt: Attempt<T>): Promise<T> {
  const { result, stop } = await startUntil(program, throwAway, attempt);
  await stop();
  return result;
}

async function startAt<T>(
  url: string,
  { etcd, version }: Program,
  { data, flags, purpose }: ThrowAway,
  attempt: Attempt<T>,
): Promise<Started<T>> {
  const tls = await scratchTls(dirname(data));
  const { size } = await stat(join(data, "member/snap/db"));
  const argv = [
    `--data-dir=${basename(data)}`,
    `--listen-peer-urls=${nowhere}`,
    `--listen-client-urls=${url}`,
    `--advertise-client-urls=${url}`,
    `--quota-backend-bytes=${size + 8 * 2 ** 30}`,
    ...throwAwayFlags(version),
    ...tls.flags,
    ...flags,
  ];
  const child = tethered(etcd, argv, dirname(data));
  const cluster = openCluster({ tls: async () => tls.material });
  const member = cluster.member(url);
  const stop = (): Promise<void> => cluster.close().finally(child.end);
  // It may never do what is awaited, and a cluster without a quorum must not wait half an hour to learn that.
  const isUnknown = isUnknownVersion(version);
  const deadline = milliseconds() + (isUnknown ? 60_000 * (1 + size / 1e9) : timeoutMs);
  const named = isUnknown ? `${version}, which this quorate does not know,` : version;
  try {
    for (;;) {
      const result = await attempt(member);
      if (result !== undefined) return { member, result, stop };
      if (!child.runs() || milliseconds() > deadline) throw child.failure(`etcd ${named} did not ${purpose}`);
      await pause(20);
    }
  } catch (error) {
    await stop();
    throw error;
  }
}
