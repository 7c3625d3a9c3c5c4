/** Builds clusters in static pods, as kubeadm does, with a real kubelet. */
import { existsSync } from "node:fs";
import { copyFile, mkdir, readFile, rename, rm, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { kubeadmPod } from "../adopt/layouts.js";
import { etcdFolder } from "../support/etcd-binaries.js";
import type { TutorialFiles } from "./by-hand.js";
import { must } from "./execute.js";
import { labFolder, project } from "./folders.js";
import type { Lab } from "./lab.js";

const version = "1.33.4";

/**
 * Distributions have no package of kubelet, so it is built from its Go module: once, in about five minutes on two
 * cores.
 */
async function kubelet(): Promise<string> {
  const folder = join(labFolder, `kubelet-${version}`);
  if (existsSync(folder)) return join(folder, "kubelet");
  const unfinished = `${folder}.${process.pid}`;
  await mkdir(unfinished, { recursive: true });
  const script = `set -e
cd "$0"
go mod init kubelet
own=$(go mod download -json k8s.io/kubernetes@v${version} | sed -n 's/.*"GoMod": "\\(.*\\)",/\\1/p')
{
  printf 'module kubelet\\n\\ngo 1.24.0\\n\\nrequire k8s.io/kubernetes v${version}\\n'
  sed -n 's,^.*\\(k8s.io/[a-z0-9-]*\\) => ./staging.*,replace \\1 => \\1 v0.${version.slice(2)},p' "$own"
} > go.mod
GOFLAGS=-mod=mod go build -o kubelet k8s.io/kubernetes/cmd/kubelet`;
  try {
    await must(["sh", "-c", script, unfinished], { timeout: 1_800_000 });
    await rename(unfinished, folder);
  } finally {
    await rm(unfinished, { recursive: true, force: true });
  }
  return join(folder, "kubelet");
}

/** All members share one certificate. Resolves when all are started. @param program a kubelet that need not be built */
export async function buildByKubelet(lab: Lab, files: TutorialFiles, etcd: string, program?: string): Promise<void> {
  const [ca, cert, key] = await Promise.all([files.ca, files.cert, files.key].map((path) => readFile(path, "utf8")));
  const pods = kubeadmPod({ ca, cert, key } as { ca: string; cert: string; key: string });
  const binaries = [
    program ?? (await kubelet()),
    join(etcdFolder(etcd), "etcd"),
    join(project, "test", "lab", "kubelet-setup.sh"),
  ];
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
