/** Builds clusters in static pods, as kubeadm does, with a real kubelet. */
import { copyFile, mkdir, readFile, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { kubeadmPod } from "../adopt/layouts.ts";
import { kubeletProgram } from "../recovery/real-clients.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import type { TutorialFiles } from "./by-hand.ts";
import { project } from "./folders.ts";
import type { Lab } from "./lab.ts";

/** All members share one certificate. Resolves when all are started. */
export async function buildByKubelet(lab: Lab, files: TutorialFiles, etcd: string): Promise<void> {
  const [ca, cert, key] = await Promise.all([files.ca, files.cert, files.key].map((path) => readFile(path, "utf8")));
  const pods = kubeadmPod({ ca, cert, key } as { ca: string; cert: string; key: string });
  const binaries = [kubeletProgram, join(etcdFolder(etcd), "etcd"), join(project, "test", "lab", "kubelet-setup.sh")];
  await Promise.all(
    lab.hosts.map(async (host, index) => {
      for (const [path, text] of Object.entries(pods[index]?.files ?? {})) {
        await mkdir(dirname(join(host.root, path)), { recursive: true });
        await writeFile(join(host.root, path), text, { mode: 0o600 });
      }
      for (const path of binaries) await copyFile(path, join(host.root, "usr/local/bin", path.split("/").at(-1) ?? ""));
      await host.must("sh /usr/local/bin/kubelet-setup.sh registry.example/etcd:3.5.15-0", { timeout: 180_000 });
    }),
  );
}
