/** One kubeadm node that runs ordinary pods. A change of this file makes its disk anew. */
import { copyFile } from "node:fs/promises";
import { join } from "node:path";
import { clients } from "../recovery/real-clients.ts";
import { project } from "./folders.ts";
import type { Installation } from "./kept-disks.ts";
import { initNode, prepareNode } from "./kubeadm-install.ts";
import { tutorialHosts } from "./lab.ts";

const etcd = "3.5.30";
/** After a boot, a controller would first wait for the end of its own former lease. */
const alone = { extraArgs: [{ name: "leader-elect", value: "false" }] };

export const podsNode: Installation = {
  name: "pods",
  options: { hosts: tutorialHosts.slice(0, 1), containers: true },
  variant: etcd,
  sources: ["kubeadm-node.sh", "kubeadm-install.ts", "pods-node.sh", "pods-node.ts"],
  async install(lab) {
    const host = lab.host("etcd-host0");
    await prepareNode(host, etcd);
    await initNode(host, etcd, { controllerManager: alone, scheduler: alone });
    await copyFile(join(clients.apiServer, "..", "kube-proxy"), join(host.root, "usr/local/bin/kube-proxy"));
    await copyFile(join(project, "test/lab/pods-node.sh"), join(host.root, "srv/pods-node.sh"));
    await host.must("sh /srv/pods-node.sh");
  },
};
