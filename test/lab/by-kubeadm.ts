/** A lab whose hosts are the control-plane nodes of a kubeadm cluster. */
import { needClients } from "../recovery/real-clients.ts";
import type { Ended } from "../support/ended.ts";
import { until, type ExecuteOptions } from "./execute.ts";
import type { LabHost } from "./host.ts";
import { createInstalledLab } from "./kept-disks.ts";
import { initNode, joinNode, prepareNode } from "./kubeadm-install.ts";
import type { Lab, LabOptions } from "./lab.ts";

/** Resolves when the API server of every node is ready. */
export async function createKubeadmLab(etcd = "3.5.30", hosts?: LabOptions["hosts"]): Promise<Lab> {
  needClients();
  const lab = await createInstalledLab({
    name: hosts === undefined ? "kubeadm" : `kubeadm-${hosts.length}`,
    options: { containers: true, hosts },
    variant: etcd,
    sources: ["kubeadm-node.sh", "kubeadm-install.ts"],
    install: (fresh) => install(fresh, etcd),
  });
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

async function install({ hosts }: Lab, etcd: string): Promise<void> {
  const [first, ...others] = hosts;
  if (first === undefined) throw new Error("the lab has no host");
  await Promise.all(hosts.map((host) => prepareNode(host, etcd)));
  await initNode(first, etcd);
  for (const host of others) await joinNode(host, first);
  await untilApiReady(hosts);
}
