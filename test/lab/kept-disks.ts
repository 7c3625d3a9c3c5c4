/** Disks of hosts whose installation takes minutes. They are kept in the lab's folder, and later labs boot from them. */
import { createHash } from "node:crypto";
import { existsSync } from "node:fs";
import { mkdir, readFile, rename, rm } from "node:fs/promises";
import { join } from "node:path";
import { clients } from "../../scripts/test-clients.mjs";
import { must } from "./execute.ts";
import { labFolder, project } from "./folders.ts";
import type { LabHost } from "./host.ts";
import { createLab, type Lab, type LabOptions } from "./lab.ts";
import { rootFileSystem } from "./rootfs.ts";

export interface Installation {
  readonly name: string;
  readonly options: LabOptions;
  /** The disks are made anew when this text changes, or one of the `sources`. */
  readonly variant: string;
  /** Files of test/lab. */
  readonly sources: readonly string[];
  install(lab: Lab): Promise<void>;
}

/** What makes a host itself, and what only its last boot needed. Each lab writes these anew. */
const ofOneLab = ["etc/ssh/ssh_host_ed25519_key", "etc/ssh/ssh_host_ed25519_key.pub", "var/log/journal"];

/** Boots a lab that has this installation. */
export async function createInstalledLab(installation: Installation): Promise<Lab> {
  const disks = await disksOf(installation);
  return await createLab({ ...installation.options, disks: (name) => join(disks, name) });
}

/** @returns a folder with the disk of each host. They are made anew each month, since certificates expire. */
async function disksOf(installation: Installation): Promise<string> {
  const texts = installation.sources.map((file) => readFile(join(project, "test", "lab", file), "utf8"));
  const below = await rootFileSystem(installation.options.containers);
  const month = new Date().toISOString().slice(0, 7);
  const recipe = [installation.variant, below, ...Object.values(clients), month, ...(await Promise.all(texts))];
  const digest = createHash("sha256").update(recipe.join("\n")).digest("hex").slice(0, 12);
  const folder = join(labFolder, `${installation.name}-${digest}`);
  if (existsSync(folder)) return folder;
  const unfinished = `${folder}.${process.pid}`;
  const lab = await createLab(installation.options);
  try {
    await installation.install(lab);
    await Promise.all(lab.hosts.map((host) => host.powerLoss()));
    await mkdir(unfinished);
    for (const host of lab.hosts) await keepDisk(host, join(unfinished, host.name));
    if (!existsSync(folder)) await rename(unfinished, folder);
    return folder;
  } finally {
    await rm(unfinished, { recursive: true, force: true });
    await lab.destroy();
  }
}

async function keepDisk(host: LabHost, target: string): Promise<void> {
  await must(["cp", "--archive", join(host.folder, "disk"), target], { timeout: 600_000 });
  for (const path of ofOneLab) await rm(join(target, path), { recursive: true, force: true });
}
