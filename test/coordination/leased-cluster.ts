/** A local cluster with leases, locks and the keys of a Patroni, all written and read by etcdctl. */
import { spawn, type ChildProcess } from "node:child_process";
import { join } from "node:path";
import { onTestFinished } from "vitest";
import { wordsOfFlags } from "../../src/base/errors/advice.ts";
import { BrokenCluster } from "../recovery/broken-cluster.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { isLeased, patroniKeys } from "./sample-keys.ts";

export interface Locker {
  readonly process: ChildProcess;
  /** The key that etcdctl prints once it has the lock; "" while it waits. */
  key(): string;
}

export class LeasedCluster extends BrokenCluster {
  /** @returns the ID of a lease that outlasts the test */
  async grant(): Promise<string> {
    const [, id = ""] = (await this.etcdctl("lease", "grant", "3600")).split(" ");
    return id.replace(/^0+/, "");
  }

  async keysBelow(prefix: string): Promise<string[]> {
    return (await this.etcdctl("get", "--prefix", "--keys-only", prefix)).split("\n").filter((line) => line !== "");
  }

  async valueAt(key: string): Promise<string> {
    return (await this.etcdctl("get", key, "--print-value-only")).trim();
  }

  /** @returns the leader's lease */
  async writePatroni(scope: string): Promise<string> {
    const lease = await this.grant();
    await this.etcdctl("put", `${scope}leader`, "an earlier leader");
    for (const [name, value] of Object.entries(patroniKeys))
      await this.etcdctl("put", scope + name, value, `--lease=${isLeased(name) ? lease : 0}`);
    return lease;
  }

  /** Starts `etcdctl lock`, which runs until the test ends. */
  async lock(name: string): Promise<Locker> {
    const script = `${await this.etcdctlVariables()}\nexec "$0" lock --ttl=300 "$1"`;
    const child = spawn("sh", ["-c", script, join(etcdFolder(this.version), "etcdctl"), name]);
    onTestFinished(() => void child.kill("SIGKILL"));
    let printed = "";
    child.stdout.on("data", (chunk: Buffer) => (printed += chunk.toString()));
    child.stderr.resume();
    return { process: child, key: () => printed.trim() };
  }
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
