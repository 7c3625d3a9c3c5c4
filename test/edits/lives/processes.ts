/** What /proc says about the etcd of a host. Reading it costs no process, so it can be asked often. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { LabHost } from "../../lab/host.ts";
import { argumentsOf, fileOfProcess, childrenOf } from "../../support/processes.ts";

export interface Running {
  readonly flags: Readonly<Record<string, string>>;
  readonly environment: readonly string[];
  readonly user: string | undefined;
  readonly openFiles: number;
  /** The limit of the host's systemd. */
  readonly mostOpenFiles: number;
}

const openFilesOf = (pid: number): number =>
  Number(/^Max open files +\d+ +(\d+)/m.exec(fileOfProcess(pid, "limits"))?.[1]);

/** The process of the unit, and not the empty etcd that a preflight check starts on loopback. */
export function etcdOn(host: LabHost): number | undefined {
  const isMember = (pid: number): boolean =>
    fileOfProcess(pid, "comm") === "etcd\n" && /\/etcd\.service$/m.test(fileOfProcess(pid, "cgroup"));
  try {
    return childrenOf(host.init).find(isMember);
  } catch {
    // The host is off.
    return undefined;
  }
}

export function runningOn(host: LabHost): Running | undefined {
  const pid = etcdOn(host);
  if (pid === undefined) return undefined;
  const flags = argumentsOf(pid).map((word) => [word.slice(2, word.indexOf("=")), word.slice(word.indexOf("=") + 1)]);
  const uid = /^Uid:\s+(\d+)/m.exec(fileOfProcess(pid, "status"))?.[1];
  const users = readFileSync(join(host.root, "etc/passwd"), "utf8").split("\n");
  return {
    flags: Object.fromEntries(flags) as Record<string, string>,
    environment: fileOfProcess(pid, "environ").split("\0"),
    user: users.map((line) => line.split(":")).find((fields) => fields[2] === uid)?.[0],
    openFiles: openFilesOf(pid),
    mostOpenFiles: openFilesOf(host.init),
  };
}
