/** quorate on the only node of a kubeadm cluster, without a file or SSH. kubectl judges. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { harm } from "../harness/harms.ts";
import { createKubeadmLab, kubectl } from "./by-kubeadm.ts";
import { until } from "./execute.ts";
import { staticPods } from "./fault-places.ts";
import { tutorialHosts, type Lab } from "./lab.ts";
import { OnTheHost } from "./on-the-host.ts";

/** @param afterStart declares further tests, which get the node while it is still healthy */
export function kubeadmJourney(etcd: string, afterStart?: (node: () => OnTheHost) => void): void {
  let lab: Lab;
  let here: OnTheHost;

  beforeAll(async () => {
    lab = await createKubeadmLab(etcd, tutorialHosts.slice(0, 1));
    here = await OnTheHost.of(lab.host("etcd-host0"), etcd);
  }, 1_800_000);
  afterAll(() => lab?.destroy());

  const doctor = "doctor --sample 0.5";

  test("finds the static pod, and says what root would add", async () => {
    expect(await here.must("status")).toMatch(/^Cluster: the static pod of kubeadm \(member etcd-host0\) at https:/);
    expect(await here.must(doctor, 1, "ops")).toContain("with sudo");
  });

  afterStart?.(() => here);

  test("recovers a damaged database, and ends with an API server that has every object", async () => {
    const { host } = here;
    expect((await kubectl(host, "create configmap kept")).code).toBe(0);
    await harm(staticPods, "database overwritten", [host]);
    const hasFailed = "grep -rq 'invalid database' /var/log/pods/kube-system_etcd-*";
    await until("the pod to fail", 180_000, async () => (await host.exec(hasFailed)).code === 0);

    const printed = await here.must(`${doctor} --fix --yes --name etcd`);
    expect(printed).toContain("the database of etcd-host0 is damaged");
    expect((await kubectl(host, "get configmap kept -o name")).stdout).toBe("configmap/kept\n");
  }, 900_000);

  test("a restore brings back the objects of the backup, and nothing later", async () => {
    const { host } = here;
    await here.must("backup --vault /root/backups");
    expect((await kubectl(host, "create configmap later")).code).toBe(0);
    await here.must("restore --vault /root/backups --yes");
    const names = (await kubectl(host, "get configmaps -o name")).stdout.split("\n");
    expect([names.includes("configmap/kept"), names.includes("configmap/later")]).toEqual([true, false]);
  }, 900_000);
}
