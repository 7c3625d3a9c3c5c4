/** @module-tag promise/kubeadm */
import { join } from "node:path";
import { expect, test } from "vitest";
import { needClients } from "../recovery/real-clients.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { must } from "./execute.ts";
import { kubeadmJourney } from "./kubeadm-journey.ts";

needClients();

kubeadmJourney("3.5.30", (node) => {
  test("`upgrade --check` starts 3.6 on a copy of the node's data, and advises in kubeadm's terms", async () => {
    const here = node();
    await must(["cp", "-rL", etcdFolder("3.6.16"), join(here.host.root, "opt/etcd-3.6")]);
    const check = "/opt/quorate/node /opt/quorate/dist/cli/main.js upgrade --check --json";
    const { code, stdout } = await here.host.exec(`cd /empty; HOME=/root PATH=$PATH:/opt/etcd-3.6 ${check}`);
    expect([code, JSON.parse(stdout)], stdout).toMatchObject([
      3,
      {
        members: [{ trial: "started" }],
        obstacles: [{ id: "gate-3.6", next: expect.stringContaining("kubeadm-config") }],
        unseen: [],
      },
    ]);
  });
});
