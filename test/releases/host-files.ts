/** The files of a lab's host in a workspace. They lie in a tar file of their own, which keeps their owners. */
import { execFileSync } from "node:child_process";
import { copyFileSync, globSync } from "node:fs";
import { join } from "node:path";
import type { LabHost } from "../lab/host.ts";
import { fillProgram, version, type Workspace } from "./workspace.ts";

const tarOf = (workspace: Workspace, host: string): string => workspace.at(`${host}.tar`);

/** @param patterns of the shell, below `directory`; those without a match are left out */
export async function takeFiles(host: LabHost, directory: string, patterns: string, into: Workspace): Promise<void> {
  // tar leaves out the zeros of a WAL only where they are holes. etcd's programs are stored as empty files.
  await host.must(`set -e; cd ${directory}; rm -rf /root/taken; mkdir /root/taken
for path in ${patterns}; do [ ! -e "$path" ] || cp --archive --parents --sparse=always "$path" /root/taken; done
cd /root/taken; find . -path '*/wal/*.tmp' -delete; find . -path './opt/*' -size +1M -exec truncate --size 0 {} +
tar --create --sparse --file /root/files.tar $(ls -A)`);
  copyFileSync(join(host.root, "root/files.tar"), tarOf(into, host.name));
}

export async function putFiles(host: LabHost, directory: string, from: Workspace): Promise<void> {
  copyFileSync(tarOf(from, host.name), join(host.root, "root/files.tar"));
  // A marker that is older than its data would mean that the member has begun empty.
  await host.must(`set -e; cd ${directory}; tar --extract --no-overwrite-dir --file /root/files.tar
tar --list --file /root/files.tar | grep '/member.json$' | xargs --no-run-if-empty touch`);
  for (const program of globSync(join(host.root, `opt/etcd/*${version}*/etcd*`))) fillProgram(program);
}

/** The texts of the host's files whose paths match, by path. */
export function readFiles(from: Workspace, host: string, pattern: RegExp): Map<string, string> {
  const tar = (...args: string[]) => execFileSync("tar", ["--file", tarOf(from, host), ...args], { encoding: "utf8" });
  const paths = tar("--list").split("\n");
  return new Map(
    paths.filter((path) => pattern.test(path)).map((path) => [path, tar("--extract", "--to-stdout", path)]),
  );
}
