/**
 * What quorate shows of kubeadm's nodes, and what it leaves to kubeadm. The tests build on each other.
 * @module-tag control-plane
 */
import { once } from "node:events";
import { appendFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { textNow } from "../../src/base/files/if-there.ts";
import type { Advice } from "../../src/engine/diagnosis/advice/advice.ts";
import type { Diagnosis } from "../../src/engine/diagnosis/diagnosis.ts";
import type { ClusterVerdict } from "../../src/engine/observe/verdict.ts";
import type { CertificateRow } from "../../src/jobs/certs/certificate-rows.ts";
import { createKubeadmLab } from "./by-kubeadm.ts";
import type { LabHost } from "./host.ts";
import type { Lab } from "./lab.ts";
import { Operator } from "./operator.ts";
import { said } from "../support/ended.ts";

const manifests = "/etc/kubernetes/manifests";

let lab: Lab;
let operator: Operator;
let [first, second, third] = [] as unknown as [LabHost, LabHost, LabHost];

beforeAll(async () => {
  lab = await createKubeadmLab();
  [first, second, third] = lab.hosts as [LabHost, LabHost, LabHost];
  operator = await Operator.of(lab);
  rmSync(operator.file);
  const adoption = await operator.quorate(["adopt", `root@${first.address}`, "--yes"]);
  expect(adoption.code, said(adoption)).toBe(0);
}, 1_200_000);
afterAll(() => lab?.destroy());

/** On a busy machine, kubelet needs minutes to bring an API server back. */
const eventually = <T>(read: () => T | Promise<T>) => expect.poll(read, { timeout: 300_000, interval: 4_000 });

/** Whatever the exit code is. */
async function answer<T>(...args: string[]): Promise<T> {
  return JSON.parse((await operator.quorate([...args, "--json"])).stdout) as T;
}

async function verdict(): Promise<ClusterVerdict> {
  const status = await answer<{ verdict: ClusterVerdict }>("status");
  expect(status).toHaveProperty("verdict");
  return status.verdict;
}

const causes = async () => (await verdict()).causes.map(({ id, members }) => `${id} ${members.join(" ")}`);
const doctor = async () => (await answer<{ diagnosis: Diagnosis }>("doctor", "--sample", "1")).diagnosis;
const certificates = async () => (await answer<{ certificates: CertificateRow[] }>("certs")).certificates;
const pkiDigests = () => Promise.all(lab.hosts.map((host) => host.must("cat /etc/kubernetes/pki/etcd/* | sha256sum")));

test("status shows pods and API servers in 80 columns", async () => {
  const { code, stdout } = await operator.quorate(["status"], { env: { COLUMNS: "80" } });
  expect(stdout).toMatch(/^MEMBER .* POD +API$/m);
  expect(stdout.match(/^etcd-host\d .* running +ready$/gm)).toHaveLength(3);
  expect(code).toBe(0);
});

test("doctor does not take the loss of power before this boot for a lack of memory", async () => {
  const { findings, past } = await doctor();
  expect([...findings, ...past].map(({ id }) => id)).not.toContain("out-of-memory");
});

test("advise names no way that kubeadm's cluster lacks", async () => {
  const { advice } = await answer<{ advice: Advice[] }>("advise");
  expect(advice.map(({ id }) => id)).not.toContain("no-auto-compaction");
  expect(advice.find(({ id }) => id === "handshake-stall")?.do).toContain("`kubeadm upgrade`");
});

test("certs lists the CA, and four certificates of each node, without a remark", async () => {
  const listed = await operator.json<{ certificates: CertificateRow[]; remarks: string[] }>(["certs"]);
  const uses = ["server", "peer", "healthcheck-client", "apiserver-etcd-client"];
  const expected = ["ca", ...lab.hosts.flatMap(({ name }) => uses.map((use) => `${name} ${use}`))];
  expect(listed.certificates.map(({ use }) => use)).toEqual(expected);
  expect(listed.remarks).toEqual([]);
});

test("what kubeadm keeps is refused with its command, and no certificate changes", async () => {
  const before = await pkiDigests();
  const refusals = {
    "certs renew --force --yes": "kubeadm certs renew all",
    "certs rotate-ca --yes": "kubeadm has no command",
    "upgrade --to 3.6 --yes": "kubeadm upgrade plan",
    "export kube-apiserver --out out": "kubeadm certs renew apiserver-etcd-client",
  };
  for (const [words, command] of Object.entries(refusals)) {
    const ended = await operator.quorate(words.split(" "), { env: { COLUMNS: "400" } });
    expect(said(ended).replaceAll(/\s+/g, " "), words).toMatch(new RegExp(`^exit 1 .*E_KUBEADM.*${command}`));
  }
  expect(await pkiDigests()).toEqual(before);
});

test("lost records are rebuilt, and etcdctl logs in with them", async () => {
  rmSync(join(operator.folder, ".quorate"), { recursive: true });
  expect(await operator.json(["state", "rebuild"])).toMatchObject({ read: lab.hosts.map(({ name }) => name) });
  expect((await operator.etcdctl(["member", "list"])).stdout.match(/started/g)).toHaveLength(3);
});

test("faults of nodes whose members serve show in status, health, doctor and serve", async ({ onTestFinished }) => {
  appendFileSync(operator.file, "backup: { to: ./vault, every: 1h, verify: false }\n");
  const notify = 'notify: { after: 1s, command: [sh, -c, "cat >>notified"] }';
  writeFileSync(join(operator.folder, "serve.yaml"), `pace: { api: 2s }\n${notify}\n`);
  const serve = operator.start(["serve", "--listen", "9400"]);
  onTestFinished(async () => void (serve.kill("SIGKILL") && (await once(serve, "exit"))));
  const metrics = async () => (await lab.run(["curl", "-s", "--noproxy", "*", "http://127.0.0.1:9400/metrics"])).stdout;
  const readiness = async () => (await metrics()).match(/(?<=^quorate_member_api_server_ready\{.*\} )\d/gm)?.join(" ");
  await eventually(readiness).toBe("1 1 1");
  await eventually(metrics).toMatch(/^quorate_certificate_expiry_\S+use="etcd-host1 apiserver-etcd-client"/m);
  await eventually(async () => (await operator.quorate(["backups"])).code).toBe(0);

  await second.must(`mv ${manifests}/kube-apiserver.yaml /root/ && kill -9 $(pidof kube-apiserver)`);
  await third.must(`systemctl stop kubelet && cp ${manifests}/etcd.yaml ${manifests}/etcd.yaml.bak`);
  const expected = ["second-manifest etcd-host2", "kubelet-stopped etcd-host2", "api-server-not-ready etcd-host1"];
  await eventually(causes).toEqual(expected);
  expect([(await operator.quorate(["status"])).code, (await operator.quorate(["health"])).code]).toEqual([3, 3]);
  const found = (await doctor()).findings.map(({ id, members }) => `${id} ${members.join(" ")}`);
  expect.soft(found).toEqual(expect.arrayContaining(expected));
  await eventually(readiness).toBe("1 0 1");
  await eventually(() => textNow(join(operator.folder, "notified"))).toContain(
    "the API server of etcd-host1 is not ready",
  );

  await second.must(`mv /root/kube-apiserver.yaml ${manifests}`);
  await third.must(`mv ${manifests}/etcd.yaml.bak /root/ && systemctl start kubelet`);
  await eventually(metrics).toMatch(/^quorate_health\{.*state="healthy"\} 1/m);
});

test("expired certificates are named with kubeadm's command, which mends them", async () => {
  const request = "openssl x509 -x509toreq -in $name.crt -signkey $name.key -copy_extensions copy -out /root/request";
  const sign = "openssl x509 -req -in /root/request -copy_extensions copy -CA ca.crt -CAkey ca.key -days 0 -out new";
  const expire = `${request} && ${sign} && mv new $name.crt || exit 1`;
  for (const host of lab.hosts)
    await host.must(
      `cd /etc/kubernetes/pki/etcd; for name in server peer healthcheck-client; do ${expire}; done; sleep 1`,
    );
  await operator.quorate(["certs", "renew"]);
  const expected = { id: "certificate-expired", next: expect.stringContaining("`kubeadm certs renew all`") };
  expect.soft((await verdict()).causes).toMatchObject([expected]);
  // The members still serve, so a real lack of CPU on this machine comes first.
  expect.soft((await doctor()).findings.find(({ impact }) => impact !== "slow")).toMatchObject(expected);
  expect.soft(said(await operator.quorate(["plan"]))).toContain("E_CERT_EXPIRED");
  expect.soft((await certificates()).filter(({ daysLeft }) => daysLeft < 0)).toHaveLength(9);
  await Promise.all(lab.hosts.map((host) => host.must("kubeadm certs renew all")));
  await eventually(causes).toEqual([]);
});

test("a member that has bootstrapped an empty cluster is named", async () => {
  // As after an upgrade by kubeadm, its manifest names only itself.
  const alone = `s,--initial-cluster=.*,--initial-cluster=${third.name}=https://${third.address}:2380,;/initial-cluster-state/d`;
  await third.must(`sed '${alone}' ${manifests}/etcd.yaml >/root/etcd.yaml && rm ${manifests}/etcd.yaml`);
  await eventually(causes).toEqual(["manifest-missing etcd-host2"]);
  await third.must("while kill -9 $(pidof etcd); do sleep 1; done");
  // A new kubelet starts the pod without the pause that follows a failure.
  await third.must(`rm -r /var/lib/etcd/member && mv /root/etcd.yaml ${manifests} && systemctl restart kubelet`);
  await eventually(causes).toEqual(["founded-anew etcd-host2"]);
  expect.soft((await doctor()).findings[0]).toMatchObject({ id: "founded-anew", next: "run `quorate recover`" });
});

test("the stale member of a node that was reset is named, with the command that removes it", async () => {
  await third.must("kubeadm reset --force --skip-phases preflight,remove-etcd-member");
  // The skipped phase would also have removed the data.
  await third.must("rm -r /var/lib/etcd/member");
  await eventually(causes).toEqual(["stale-member etcd-host2"]);
  const [, command = ""] = /`quorate (.*?)`/.exec((await verdict()).next ?? "") ?? [];
  const removal = await operator.quorate([...command.split(" "), "--yes"]);
  expect(await causes(), said(removal)).toEqual(["node-left etcd-host2"]);
});
