import { existsSync } from "node:fs";
import { mkdir, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { removeControlGroup } from "./cgroup.ts";
import { execute } from "./execute.ts";
import { labFolder } from "./folders.ts";
import { namespaceOf, removeNetwork } from "./network.ts";
import { killHost } from "./process.ts";
import { startOf } from "../support/processes.ts";

const running = join(labFolder, "running");
let made = 0;

/** Reserve a name that no other lab on this machine has, and create a folder that names the owner's process. */
export async function claimLab(): Promise<{ name: string; folder: string }> {
  made += 1;
  const name = `ql${process.pid}${made === 1 ? "" : `x${made}`}`;
  const folder = join(running, name);
  await mkdir(folder, { recursive: true, mode: 0o755 });
  await writeFile(join(folder, "owner"), `${process.pid} ${startOf(process.pid)}\n`);
  return { name, folder };
}

/**
 * Remove a lab and everything that it created, by its name and its recorded PIDs. Can be called again, also at the same
 * time: two test files that start together find the same leftovers.
 */
export async function removeLab(name: string): Promise<void> {
  const folder = join(running, name);
  for (const entry of await readdir(folder, { withFileTypes: true }).catch(() => [])) {
    if (!entry.isDirectory() || !existsSync(join(folder, entry.name, "root"))) continue;
    const machine = namespaceOf(name, entry.name);
    const pid = Number(await readFile(join(folder, entry.name, "pid"), "utf8").catch(() => ""));
    if (pid > 0) await killHost(pid, `--machine=${machine}`);
    await execute(["umount", "--lazy", join(folder, entry.name, "root")]); // fails when it was never mounted
    await removeControlGroup(machine);
  }
  await removeNetwork(name);
  const mounts = await readFile("/proc/self/mounts", "utf8");
  if (mounts.includes(`${folder}/`)) throw new Error(`${folder} is still mounted; nothing below it was removed`);
  await rm(folder, { recursive: true, force: true, maxRetries: 5 });
}

/** Remove labs whose owner has ended: a killed test run leaves its hosts behind. */
export async function removeLeftovers(): Promise<void> {
  for (const name of await readdir(running).catch(() => [])) {
    const owner = await readFile(join(running, name, "owner"), "utf8").catch(() => undefined);
    const [pid, start] = (owner ?? "").trim().split(" ");
    if (owner !== undefined && startOf(Number(pid)) !== start) await removeLab(name);
  }
}
