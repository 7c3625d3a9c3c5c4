/** What the operator would run without quorate: plain ssh and the steps of the tutorial. */
import { mkdirSync, rmSync, copyFileSync } from "node:fs";
import { join } from "node:path";
import type { Lab } from "../../test/lab/lab.ts";
import { project } from "../../test/lab/folders.ts";
import { testAuthority } from "../../test/support/test-certificates.ts";

/** Runs `ssh host true` on all hosts in parallel. @returns milliseconds until the last one ended */
export async function sshTrue(lab: Lab): Promise<number> {
  const begin = performance.now();
  const ended = await Promise.all(lab.hosts.map((host) => lab.ssh(`root@${host.address}`, "true")));
  for (const one of ended) if (one.code !== 0) throw new Error(`ssh true failed: ${one.stderr}`);
  return performance.now() - begin;
}

/** One pair of certificate and key for all members, with all their addresses. */
export function tutorialCertificates(lab: Lab): string {
  const folder = join(lab.folder, "tutorial");
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder);
  const authority = testAuthority(folder, "ca");
  const pair = authority.issue("etcd", ["IP:127.0.0.1", ...lab.hosts.map((host) => `IP:${host.address}`)]);
  copyFileSync(authority.caFile, join(folder, "ca.pem"));
  copyFileSync(pair.certFile, join(folder, "etcd.pem"));
  copyFileSync(pair.keyFile, join(folder, "etcd-key.pem"));
  return folder;
}

/**
 * Runs the steps of the tutorial on new hosts, with existing certificates.
 * @returns milliseconds until etcdctl reports all members as healthy
 */
export async function runTutorial(lab: Lab, binaries: string, certificates: string): Promise<number> {
  const script = join(project, "bench", "anchors", "tutorial.sh");
  const addresses = lab.hosts.map((host) => host.address).join(" ");
  const config = lab.env["QUORATE_SSH_CONFIG"] ?? "";
  const ended = await lab.run(["bash", script, config, binaries, certificates, addresses], { timeout: 300_000 });
  const healthy = `${ended.stdout}${ended.stderr}`.split("is healthy: successfully committed proposal").length - 1;
  if (ended.code !== 0 || healthy !== lab.hosts.length)
    throw new Error(`the tutorial's steps failed (${ended.code})\n${ended.stdout}${ended.stderr}`);
  return ended.took;
}
