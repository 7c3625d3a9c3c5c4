/** `doctor --ssh` finds etcd in a container, in a static pod and in a unit of another name, also when it is down. */
import { copyFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import type { MemberEvidence } from "../../src/engine/diagnosis/evidence/cluster-evidence.ts";
import { needClients } from "../recovery/real-clients.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { tutorialCertificates } from "./by-hand.ts";
import { buildByKubelet } from "./by-kubelet.ts";
import { evidenceBy } from "./doctor-scene.ts";
import { until } from "./execute.ts";
import type { LabHost } from "./host.ts";
import { createLab, type Lab } from "./lab.ts";
import { Operator } from "./operator.ts";

async function labWithoutFile(): Promise<{
  lab: Lab;
  operator: Operator;
  members(): Promise<readonly MemberEvidence[]>;
}> {
  const lab = await createLab({ containers: true });
  onTestFinished(() => lab.destroy());
  const operator = await Operator.of(lab);
  await rm(operator.file);
  const flags = lab.hosts.flatMap(({ address }) => ["--ssh", `root@${address}`]);
  return { lab, operator, members: async () => (await evidenceBy(operator, flags)).members };
}

const image = "tar --dereference -c /usr/local/bin/etcd /lib/x86_64-linux-gnu/libc.so.6 /lib64/ld-linux-x86-64.so.2";

const inContainer = (runtime: string, etcd: string): string => `${image} | ${runtime} import - etcd:local
${runtime} run --detach --name kv --network host -e OTHER=hush -v /srv/kv:/data etcd:local ${etcd} --data-dir /data`;

const inUnit = (etcd: string): string => `
printf '[Service]\\nExecStart=%s\\n' '${etcd} --data-dir /srv/kv' >/etc/systemd/system/etcd-main.service
systemctl daemon-reload; systemctl start etcd-main`;

function etcdOn({ name, address }: LabHost, { hosts }: Lab): string {
  const cluster = hosts.map((host) => `${host.name}=http://${host.address}:2380`).join(",");
  const peer = `--listen-peer-urls http://${address}:2380 --initial-advertise-peer-urls http://${address}:2380`;
  return `/usr/local/bin/etcd --name ${name} ${peer} --initial-cluster ${cluster}`;
}

const hasStarted = { events: expect.arrayContaining([expect.objectContaining({ kind: "start" })]) };

test("docker, podman and a unit", async () => {
  const { lab, members } = await labWithoutFile();
  const runners = [
    { kind: "container", start: (etcd: string) => inContainer("docker", etcd) },
    { kind: "container", start: (etcd: string) => inContainer("podman", etcd) },
    { kind: "systemd", start: inUnit },
  ];
  const starts = lab.hosts.map(async (host, index) => {
    await copyFile(join(etcdFolder("3.5.30"), "etcd"), join(host.root, "usr/local/bin/etcd"));
    await host.must(`set -e; mkdir -p /srv/kv; ${runners[index]?.start(etcdOn(host, lab))}`, { timeout: 180_000 });
    const serves = "bash -c ': </dev/tcp/127.0.0.1/2379' && ls /srv/kv/member/wal/*.wal";
    await until(`${host.name} to start`, 60_000, async () => (await host.exec(serves)).code === 0);
  });
  await Promise.all(starts);
  const expected = (state: string, supervisor: string): object[] =>
    lab.hosts.map(({ name }, index) => ({
      name,
      log: hasStarted,
      data: { path: "/srv/kv", content: "member" },
      host: { process: { state }, supervisor: { kind: runners[index]?.kind, state: supervisor }, dials: [{}, {}] },
    }));
  const running = await members();
  expect(running).toMatchObject(expected("running", "running"));
  expect(running.flatMap(({ data }) => data?.holders ?? [])).toEqual([]);
  expect(JSON.stringify(running)).not.toContain("hush");

  const kills = ["docker kill kv", "podman kill kv; podman wait kv", "systemctl kill --signal=KILL etcd-main"];
  await Promise.all(lab.hosts.map((host, index) => host.must(kills[index] ?? "")));
  expect(await members()).toMatchObject(expected("absent", "failed"));
}, 600_000);

needClients();

test("static pods under kubelet", async () => {
  const { lab, operator, members } = await labWithoutFile();
  const addresses = lab.hosts.map(({ address }) => address);
  await buildByKubelet(lab, await tutorialCertificates(operator.folder, addresses), "3.5.30");
  const [broken] = lab.hosts as [LabHost];
  await broken.must("sed -i 's/^\\( *\\)- --data-dir=.*/&\\n\\1- --no-such-flag/' /etc/kubernetes/manifests/etcd.yaml");
  const hasFailed = "journalctl -u kubelet | grep -q 'etcd.*CrashLoopBackOff'";
  await until("the pod to fail", 180_000, async () => (await broken.exec(hasFailed)).code === 0);
  const [down, ...others] = await members();
  const running = { log: hasStarted, served: { peer: {} }, host: { process: { state: "running" } } };
  expect(others).toMatchObject([running, running]);
  expect(down).toMatchObject({ data: { content: "member" }, host: { supervisor: { kind: "kubelet" } } });
  expect(JSON.stringify(down?.log)).toContain("no-such-flag");
  expect(JSON.stringify(down?.host)).toContain("CrashLoopBackOff");
}, 600_000);
