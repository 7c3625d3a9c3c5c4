/**
 * The contract of places, on the static pod of a single node of kubeadm.
 * @module-tag control-plane
 */
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { eventually, placeContract } from "../places/contract.ts";
import { data, digestsOf, etcdctlIn, onHost, version } from "../places/on-host.ts";
import { needClients } from "../recovery/real-clients.ts";
import { createKubeadmLab } from "./by-kubeadm.ts";
import { tutorialHosts, type Lab } from "./lab.ts";

needClients();

let lab: Lab;
afterAll(() => lab?.destroy());

const { inRun } = placeContract(async () => {
  lab = await createKubeadmLab(version, tutorialHosts.slice(0, 1));
  const host = lab.host("etcd-host0");
  const url = `https://${host.address}:2379`;
  const pki = join(host.root, "etc/kubernetes/pki/etcd");
  const login = [
    `--cacert=${pki}/ca.crt`,
    `--cert=${pki}/healthcheck-client.crt`,
    `--key=${pki}/healthcheck-client.key`,
  ];
  const settings = { "advertise-client-urls": url, "cert-file": "/etc/kubernetes/pki/etcd/server.crt" };
  return {
    ...onHost(lab, host),
    found: { kind: "static-pod", name: host.name, data, settings },
    // kubeadm asks /livez every 10 s, and allows 8 failures.
    stopEffects: [{ kind: "probe", seconds: 70, mayNeedQuorum: false }],
    answers: { freeze: "ask" },
    etcdctl: etcdctlIn(lab, [`--endpoints=${url}`, ...login]),
    definition: () => digestsOf(host, "/etc/kubernetes"),
  };
});

test("one crash is one restart, however often kubelet has started the pod before", async () => {
  const host = lab.host("etcd-host0");
  const pid = async () => (await host.exec("pgrep -x etcd")).stdout.trim();
  await inRun(async (run) => {
    await run.stop();
    await run.start();
    await eventually(pid).not.toBe("");
    expect((await run.observe()).service).toMatchObject({ state: "running", restarts: 0 });

    const crashed = await pid();
    await host.must(`kill -9 ${crashed}`);
    await eventually(pid).toSatisfy((now: string) => now !== "" && now !== crashed);
    const logs = await host.must("ls /var/log/pods/kube-system_etcd-*/etcd");
    expect((await run.observe()).service, logs).toMatchObject({ state: "running", restarts: 1 });
  });
}, 600_000);
