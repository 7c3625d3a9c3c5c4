/** Leases, locks and the keys of a Patroni in a local cluster, all written and read by etcdctl. */
import { spawn, type ChildProcess } from "node:child_process";
import { onTestFinished } from "vitest";
import { wordsOfFlags } from "../../src/base/errors/advice.ts";
import type { LocalCluster } from "../harness/local/cluster.ts";
import { isLeased, patroniKeys } from "./sample-keys.ts";

export interface Locker {
  readonly process: ChildProcess;
  /** The key that etcdctl prints once it has the lock; "" while it waits. */
  key(): string;
}

/** @returns the ID of a lease that outlasts the test */
export async function grantLease(etcd: LocalCluster): Promise<string> {
  const [, id = ""] = (await etcd.etcdctl("lease", "grant", "3600")).split(" ");
  return id.replace(/^0+/, "");
}

export const keysBelow = async (etcd: LocalCluster, prefix: string): Promise<string[]> =>
  (await etcd.etcdctl("get", "--prefix", "--keys-only", prefix)).split("\n").filter((line) => line !== "");

export const valueAt = async (etcd: LocalCluster, key: string): Promise<string> =>
  (await etcd.etcdctl("get", key, "--print-value-only")).trim();

/** @returns the leader's lease */
export async function writePatroni(etcd: LocalCluster, scope: string): Promise<string> {
  const lease = await grantLease(etcd);
  await etcd.etcdctl("put", `${scope}leader`, "an earlier leader");
  for (const [name, value] of Object.entries(patroniKeys))
    await etcd.etcdctl("put", scope + name, value, `--lease=${isLeased(name) ? lease : 0}`);
  return lease;
}

/** Starts `etcdctl lock`, which runs until the test ends. */
export async function startLock(etcd: LocalCluster, name: string): Promise<Locker> {
  const [program = "", ...args] = await etcd.etcdctlWords(["lock", "--ttl=300", name]);
  const child = spawn(program, args);
  onTestFinished(() => void child.kill("SIGKILL"));
  let printed = "";
  child.stdout.on("data", (chunk: Buffer) => (printed += chunk.toString()));
  child.stderr.resume();
  return { process: child, key: () => printed.trim() };
}

/** @returns the first line of this type in the output of `--json` */
export const lineOfType = (output: string, type: string): unknown =>
  output
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line) as { type?: string })
    .find((line) => line.type === type);

/** @returns the arguments of each `keys restore` that a plan advises */
export const advisedIn = (plan: string): string[][] =>
  [...plan.matchAll(/`quorate (keys restore [^`]+)`/g)].map(([, words = ""]) => wordsOfFlags(words));
