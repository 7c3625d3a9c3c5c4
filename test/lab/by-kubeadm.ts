/**
 * A lab whose hosts are the control-plane nodes of a kubeadm cluster. kubeadm takes minutes, so the disks that it has
 * left are kept in the lab's folder, and each lab boots from them.
 */
import { createHash } from "node:crypto";
import { existsSync } from "node:fs";
import { mkdir, readFile, rename, rm } from "node:fs/promises";
import { join } from "node:path";
import { needClients } from "../recovery/real-clients.js";
import { must, until, type Ended, type ExecuteOptions } from "./execute.js";
import { labFolder, project } from "./folders.js";
import type { LabHost } from "./host.js";
import { initNode, joinNode, nodeScript, prepareNode } from "./kubeadm-install.js";
import { createLab, type Lab } from "./lab.js";

/** What makes a host itself, and what only its last boot needed. Each lab writes these anew. */
const ofOneLab = ["etc/ssh/ssh_host_ed25519_key", "etc/ssh/ssh_host_ed25519_key.pub", "var/log/journal"];

/** Resolves when the API server of every node is ready. */
export async function createKubeadmLab(etcd = "3.5.30"): Promise<Lab> {
  const disks = await kubeadmDisks(etcd);
  const lab = await createLab({ containers: true, disks: (name) => join(disks, name) });
  try {
    await untilApiReady(lab.hosts);
    return lab;
  } catch (problem) {
    await lab.destroy();
    throw problem;
  }
}

/** Runs kubectl on a node, against that node's own API server. */
export const kubectl = (host: LabHost, words: string, options?: ExecuteOptions): Promise<Ended> =>
  host.exec(`kubectl --kubeconfig /etc/kubernetes/admin.conf --server https://${host.address}:6443 ${words}`, options);

export async function isApiReady(host: LabHost): Promise<boolean> {
  const isListening = (await host.exec("bash -c 'exec 3<>/dev/tcp/127.0.0.1/6443'")).code === 0;
  return isListening && (await kubectl(host, "get --raw /readyz --request-timeout 5s")).code === 0;
}

export async function untilApiReady(hosts: readonly LabHost[]): Promise<void> {
  for (const host of hosts) {
    await until(`the API server of ${host.name}`, 600_000, async () => {
      if (await isApiReady(host)) return true;
      await new Promise((resolve) => setTimeout(resolve, 1_000));
      return false;
    });
  }
}

/** @returns a folder with the disk of each host. They are made anew each month, since certificates expire. */
async function kubeadmDisks(etcd: string): Promise<string> {
  needClients();
  const sources = [nodeScript, join(project, "test", "lab", "kubeadm-install.ts")];
  const recipe = [etcd, new Date().toISOString().slice(0, 7), ...(await Promise.all(sources.map(textOf)))];
  const digest = createHash("sha256").update(recipe.join("\n")).digest("hex").slice(0, 12);
  const folder = join(labFolder, `kubeadm-${digest}`);
  if (existsSync(folder)) return folder;
  const unfinished = `${folder}.${process.pid}`;
  const lab = await createLab({ containers: true });
  try {
    await install(lab, etcd);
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

const textOf = (path: string): Promise<string> => readFile(path, "utf8");

async function install({ hosts }: Lab, etcd: string): Promise<void> {
  const [first, ...others] = hosts;
  if (first === undefined) throw new Error("the lab has no host");
  await Promise.all(hosts.map((host) => prepareNode(host, etcd)));
  await initNode(first, etcd);
  for (const host of others) await joinNode(host, first);
  await untilApiReady(hosts);
}

async function keepDisk(host: LabHost, target: string): Promise<void> {
  await must(["cp", "--archive", join(host.folder, "disk"), target], { timeout: 600_000 });
  for (const path of ofOneLab) await rm(join(target, path), { recursive: true, force: true });
}
