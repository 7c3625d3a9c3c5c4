/** Faults of a host's network and disks, injected inside its namespaces. A reboot removes them. */
import { existsSync, writeFileSync } from "node:fs";
import { setTimeout as pause } from "node:timers/promises";
import { must } from "./execute.ts";
import type { LabHost } from "./host.ts";
import { inside, namespaceOf } from "./network.ts";

export interface Cut {
  /** Which packets are dropped, seen from the host that is cut; default both. */
  readonly direction?: "in" | "out" | "both";
  /** Only packets to or from these TCP ports of either side; default all traffic. */
  readonly ports?: readonly number[];
  /** TCP packets are answered with a reset, as at a closed port. */
  readonly resets?: boolean;
}

const table = [
  "add table ip lab",
  "add chain ip lab in { type filter hook input priority 0; }",
  "add chain ip lab out { type filter hook output priority 0; }",
];
/** A little more than etcd's timeout for dialling a peer. */
const dialMs = 2_500;

/** Drop the packets between this host and others. Several cuts add up until `heal`. */
export async function partition(host: LabHost, from: readonly { address: string }[], cut: Cut = {}): Promise<void> {
  const direction = cut.direction ?? "both";
  const peers = `{ ${from.map((peer) => peer.address).join(", ")} }`;
  const ports =
    cut.ports === undefined ? [""] : ["sport", "dport"].map((side) => `tcp ${side} { ${cut.ports?.join(", ")} } `);
  const verdict = cut.resets === true ? "tcp flags & rst == 0 reject with tcp reset" : "drop";
  const rules = (["in", "out"] as const)
    .filter((way) => direction === "both" || direction === way)
    .flatMap((way) =>
      ports.map((match) => `add rule ip lab ${way} ip ${way === "in" ? "saddr" : "daddr"} ${peers} ${match}${verdict}`),
    );
  await nft(host, [...table, ...rules]);
}

/**
 * Undo every cut of this host. Dials of the peer port are refused until those of the cut have ended: one that times out
 * after the peers have reconnected makes etcd report its peer as inactive until a restart (see E_NOT_CONNECTED).
 */
export async function heal(host: LabHost): Promise<void> {
  const refusal = "tcp dport 2380 tcp flags & (syn | ack) == syn reject with tcp reset";
  const rules = ["in", "out"].map((way) => `add rule ip lab ${way} ${refusal}`);
  await nft(host, [...table, "flush table ip lab", ...rules]);
  await pause(dialMs);
  await nft(host, ["delete table ip lab"]);
}

async function nft(host: LabHost, lines: readonly string[]): Promise<void> {
  await must(inside(namespaceOf(host.lab, host.name), ["nft", "-f", "-"]), { input: `${lines.join("\n")}\n` });
}

/** Mount a small file system at a path and fill it completely. */
export async function fillDisk(host: LabHost, path: string, sizeMiB = 4): Promise<void> {
  await host.must(`mkdir -p ${path} && mount -t tmpfs -o size=${sizeMiB}m,mode=0755 lab-disk ${path}`);
  await host.exec(`head -c ${sizeMiB * 2}M /dev/zero > ${path}/.filler`);
}

/** Make everything below a path read-only. */
export async function readOnly(host: LabHost, path: string): Promise<void> {
  await host.must(`mkdir -p ${path} && mount --bind ${path} ${path} && mount -o remount,bind,ro ${path}`);
}

/** Mount a file system at a path from which no program can be run. */
export async function noExec(host: LabHost, path: string): Promise<void> {
  await host.must(`mkdir -p ${path} && mount -t tmpfs -o noexec,mode=0755 lab-disk ${path}`);
}

/** Undo the last of fillDisk, readOnly or noExec at this path. */
export async function mendDisk(host: LabHost, path: string): Promise<void> {
  await host.must(`umount ${path}`);
}

/** Lets all processes of the host together have this share of one core. Without a share, the limit is lifted. */
export function limitCpu(host: LabHost, share?: number): void {
  const group = namespaceOf(host.lab, host.name);
  const periodMicroseconds = 100_000;
  const quota = share === undefined ? undefined : Math.round(share * periodMicroseconds);
  const first = `/sys/fs/cgroup/cpu/${group}/cpu.cfs_quota_us`;
  const second = [group, `machine.slice/${group}.scope`]
    .map((path) => `/sys/fs/cgroup/${path}/cpu.max`)
    .find(existsSync);
  if (existsSync(first)) writeFileSync(first, String(quota ?? -1));
  else if (second !== undefined) writeFileSync(second, `${quota ?? "max"} ${periodMicroseconds}`);
  else throw new Error(`${host.name} has no control group that can limit its CPU`);
}
