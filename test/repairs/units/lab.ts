/** A lab of hosts for systemd units. A host boots when a case first needs it, and is wiped after each. */
import { chmodSync, copyFileSync, mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { must } from "../../lab/execute.ts";
import { createLab, type Lab } from "../../lab/lab.ts";
import { libatomicOfNode } from "../../lab/operator-machine.ts";
import { etcdFolder, minorVersions } from "../../support/etcd-binaries.ts";
import { createCertificates } from "../certificates.ts";
import { packageParts } from "../../cases/build.ts";
import type { CreateRepairLab, RepairLab } from "../site.ts";
import { labHosts } from "./hosts.ts";
import { UnitsSite } from "./site.ts";

/** Hosts with Docker cost more, so they are a lab of their own, which is made when a case first needs it. */
export const createUnitsRepairLab: CreateRepairLab = async (build) => {
  const plain = await createHosts(build, false);
  let withDocker: RepairLab | undefined;
  return {
    async open(one) {
      if (one.runs !== "detached") return await plain.open(one);
      withDocker ??= await createHosts(build, true);
      return await withDocker.open(one);
    },
    async destroy() {
      await withDocker?.destroy();
      await plain.destroy();
    },
  };
};

async function createHosts(build: string, containers: boolean): Promise<RepairLab> {
  const programs = await layerOfPrograms(build);
  const lab = await createLab({
    hosts: labHosts,
    containers,
    // The victims are drawn, so the cases meet both versions of systemd. Only Debian 12 has the lab's Docker.
    hasDebian13: (host) => !containers && labHosts.findIndex(({ name }) => name === host) % 2 === 0,
    resolves: true,
    quickSsh: true,
    startsOff: true,
    disks: () => programs,
  });
  equipHosts(lab);
  const authorities = { usual: createCertificates(lab.folder), ofPeers: createCertificates(lab.folder, "peer-ca") };
  return {
    async open(one) {
      const site = new UnitsSite(lab, one, build, authorities);
      await site.install(site.members);
      return site;
    },
    async destroy() {
      await lab.destroy();
      rmSync(programs, { recursive: true, force: true });
    },
  };
}

/** All hosts share this layer of their disks. */
async function layerOfPrograms(build: string): Promise<string> {
  const layer = mkdtempSync(join(build, "layer-"));
  chmodSync(layer, 0o755);
  const add = async (directory: string, sources: readonly string[]): Promise<void> => {
    mkdirSync(join(layer, directory), { recursive: true });
    const paths = [...sources, join(layer, directory)];
    await must(["cp", "-rLl", ...paths]).catch(() => must(["cp", "-rL", ...paths]));
  };
  await add("opt/quorate", [realpathSync(process.execPath)]);
  await add("usr/lib", [await libatomicOfNode()]);
  await add(
    "opt/quorate",
    packageParts.map((name) => join(build, name)),
  );
  for (const version of minorVersions) await add(`opt/etcd-${version}`, [`${etcdFolder(version)}/.`]);
  return layer;
}

/** An operator on one host can log in to the others. A lookup or a download fails at once, on the host itself. */
function equipHosts(lab: Lab): void {
  for (const { root } of lab.hosts) {
    copyFileSync(lab.identity, join(root, "root/.ssh/id_ed25519"));
    copyFileSync(lab.knownHosts, join(root, "root/.ssh/known_hosts"));
    writeFileSync(join(root, "root/.ssh/config"), "KexAlgorithms curve25519-sha256\nConnectTimeout 10\n");
    writeFileSync(join(root, "etc/resolv.conf"), "nameserver 127.0.0.1\n");
  }
}
