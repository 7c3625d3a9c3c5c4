/** The tutorial's cluster and an API server, with certificates by cfssl that expire while they run. */
import { once } from "node:events";
import { copyFile, mkdir, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, beforeAll, expect, test } from "vitest";
import { demandDescribed } from "../cli/output.ts";
import { clients, needClients } from "../recovery/real-clients.ts";
import { gencert } from "../pki/real-cfssl.ts";
import { buildByTutorial, type TutorialFiles } from "./by-hand.ts";
import type { LabHost } from "./host.ts";
import { createLab, tutorialHosts, type Lab } from "./lab.ts";
import { Operator } from "./operator.ts";
import { said } from "../support/ended.ts";

const ssl = "/etc/kubernetes/ssl";
const leaf = "/etc/etcd/ssl/etcd.pem";
const addresses = tutorialHosts.map(({ address }) => address);
const ofMembers = addresses.flatMap((address) => ["--ssh", address]);
const ofAll = [...ofMembers, "--ssh", "10.64.3.9"];
const request = { key: { algo: "rsa", size: 2048 }, names: [{ C: "CN", L: "BeiJing", O: "k8s", OU: "System" }] };
const lifetimeMs = 50_000;
const patience = { timeout: 150_000, interval: 500 };

const loop = `for ip in ${addresses.join(" ")}; do
  ETCDCTL_API=3 /root/local/bin/etcdctl --endpoints=https://$ip:2379 --cacert=${ssl}/ca.pem \\
  --cert=${leaf} --key=/etc/etcd/ssl/etcd-key.pem endpoint health; done 2>&1`;

const apiServerUnit = `[Service]
Environment="ETCD_ARGS=--etcd-certfile ${ssl}/kubernetes.pem --etcd-keyfile=${ssl}/kubernetes-key.pem"
ExecStart=/root/kube-apiserver $ETCD_ARGS --etcd-cafile=${ssl}/ca.pem \\
  --etcd-servers=${addresses.map((address) => `https://${address}:2379`).join(",")} \\
  --service-account-key-file=${ssl}/kubernetes-key.pem --service-account-signing-key-file=${ssl}/kubernetes-key.pem \\
  --service-account-issuer=lab --advertise-address=10.64.3.9 --authorization-mode=RBAC
KillSignal=SIGKILL
`;

/** A script stands in for flanneld, and `sleep` for Docker. The units depend on each other as the tutorial's do. */
const flannelUnits = {
  flanneld: `[Service]
EnvironmentFile=/etc/flanneld.env
ExecStart=/root/flanneld -etcd-cafile=${ssl}/ca.pem -etcd-certfile=\${CERT}
[Install]
RequiredBy=docker.service
`,
  docker: "[Service]\nExecStart=/bin/sleep infinity\n",
};
const flannelLeaf = "/etc/flanneld/ssl/flanneld.pem";

let lab: Lab;
let operator: Operator;
let members: readonly LabHost[];
let master: LabHost;

const at = (name: string): string => join(operator.folder, name);
const onMembers = (script: string): Promise<string[]> => Promise.all(members.map((host) => host.must(script)));
const pidOf = (unit: string): string => `systemctl show -p MainPID --value ${unit}`;

/** All of it must stay. */
const identity = `stat -c '%a %U:%G' ${leaf}
  openssl x509 -in ${leaf} -noout -text -certopt no_serial,no_validity,no_sigdump -nameopt dump_all,dump_der
  sha256sum /etc/etcd/ssl/etcd-key.pem ${ssl}/* /etc/systemd/system/etcd.service`;

async function isApiServerReady(): Promise<boolean> {
  const ask = String.raw`printf 'GET /readyz HTTP/1.0\r\n\r\n' | timeout 10 openssl s_client -quiet 127.0.0.1:6443`;
  return (await master.exec(ask)).stdout.includes("200 OK");
}

/** @returns what it has printed */
async function expectExit(code: number, ...args: readonly string[]): Promise<string> {
  const ended = await operator.quorate(args, args[0] === "certs" ? { env: { COLUMNS: "80" } } : {});
  expect(ended.code, said(ended)).toBe(code);
  if (args.includes("--json")) demandDescribed(args, ended.stdout);
  return ended.stdout + ended.stderr;
}

async function expectLoopToPass(): Promise<void> {
  for (const output of await onMembers(loop)) expect(output.match(/is healthy/g), output).toHaveLength(3);
}

function issue(name: string, commonName: string, { address }: LabHost): TutorialFiles {
  const signer = ["-ca=ca.pem", "-ca-key=ca-key.pem", "-config=ca-config.json", "-profile=kubernetes"];
  gencert(operator.folder, name, { ...request, CN: commonName, hosts: ["127.0.0.1", address] }, signer);
  const pair = { cert: at(`${name}.pem`), key: at(`${name}-key.pem`) };
  return { folder: operator.folder, ca: at("ca.pem"), caKey: at("ca-key.pem"), ...pair };
}

async function startApiServer(): Promise<void> {
  issue("kubernetes", "kubernetes", master);
  issue("flanneld", "flanneld", master);
  await mkdir(join(master.root, ssl), { recursive: true });
  for (const name of ["ca.pem", "kubernetes.pem", "kubernetes-key.pem", "flanneld.pem"])
    await copyFile(at(name), join(master.root, ssl, name));
  await writeFile(join(master.root, "etc/systemd/system/kube-apiserver.service"), apiServerUnit);
  await master.must("systemctl daemon-reload && systemctl start kube-apiserver");
  await expect.poll(isApiServerReady, { ...patience, timeout: lifetimeMs }).toBe(true);
}

async function startFlannel(): Promise<void> {
  for (const [name, text] of Object.entries(flannelUnits))
    await writeFile(join(master.root, `etc/systemd/system/${name}.service`), text);
  await writeFile(join(master.root, "root/flanneld"), "#!/bin/sh\nwhile sleep 1; do :; done\n", { mode: 0o755 });
  await master.must(`install -D ${ssl}/flanneld.pem ${flannelLeaf} && echo CERT=${flannelLeaf} >/etc/flanneld.env
    systemctl daemon-reload && systemctl enable flanneld && systemctl start docker`);
}

beforeAll(async () => {
  needClients();
  lab = await createLab({ hosts: [...tutorialHosts, { name: "master", address: "10.64.3.9" }] });
  members = lab.hosts.slice(0, 3);
  master = lab.host("master");
  operator = await Operator.of(lab);
  await rm(operator.file);
  await copyFile(clients.apiServer, join(master.root, "root/kube-apiserver"));
  gencert(operator.folder, "ca", { ...request, CN: "kubernetes" }, ["-initca"]);
});

afterAll(() => lab.destroy());

test("the tutorial's cluster is down after its certificates have expired and it was restarted", async () => {
  const end = new Date(Date.now() + lifetimeMs);
  const usages = ["signing", "key encipherment", "server auth", "client auth"];
  const profiles = { kubernetes: { usages, expiry: "1h", not_after: end } };
  await writeFile(at("ca-config.json"), JSON.stringify({ signing: { default: { expiry: "1h" }, profiles } }));
  await buildByTutorial({ hosts: members }, (host) => issue(host.name, "etcd", host), "3.5.30");
  await copyFile(at("ca-key.pem"), join(lab.host("etcd-host1").root, ssl, "ca-key.pem"));
  await onMembers(`chown daemon:adm ${leaf} && chmod 640 ${leaf} && cp ${leaf} /root/first.pem`);
  await expectLoopToPass();
  // Otherwise systemd restarts a member without a quorum after 90 s, which would hide a restart by quorate.
  await onMembers("sed -i '/^Type=/a TimeoutStartSec=600' /etc/systemd/system/etcd.service; systemctl daemon-reload");
  await startApiServer();
  await startFlannel();
  await sleep(Math.max(0, end.getTime() + 1_000 - Date.now()));
  await onMembers("systemctl kill -s KILL etcd; systemctl stop etcd; systemctl start --no-block etcd");
  await expect.poll(isApiServerReady, patience).toBe(false);
  const listed = /kubernetes\.pem\s+api-server: expired[^]*flanneld\.pem\s+flannel: expired[^]*flanneld\.pem\s+copy/;
  expect(await expectExit(1, "certs", ...ofAll)).toMatch(listed);
});

test("doctor advises the renewal, and neither --fix nor a dry run changes a file", async () => {
  expect(await expectExit(3, "doctor", ...ofMembers)).toContain(`quorate certs renew ${ofMembers.join(" ")}`);
  await expectExit(3, "doctor", "--fix", "--yes", ...ofMembers);
  await expectExit(0, "certs", "renew", ...ofAll, "--dry-run", "--yes", "--json");
  expect(await expectExit(1, "certs", "renew", ...ofAll)).toContain("E_NOT_CONFIRMED");
  await onMembers(`cmp ${leaf} /root/first.pem`);
});

test("after one command the tutorial's last loop passes, and the API server serves without a restart", async () => {
  await lab.host("etcd-host2").must("systemctl stop etcd");
  const processes = (): Promise<string[]> =>
    Promise.all([lab.host("etcd-host0").must(pidOf("etcd")), master.must(pidOf("kube-apiserver"))]);
  const before = [await onMembers(identity), await processes()];
  await expectExit(0, "certs", "renew", ...ofAll, "--yes");
  await expectLoopToPass();
  await expect.poll(isApiServerReady, patience).toBe(true);
  expect([await onMembers(identity), await processes()]).toEqual(before);
  await onMembers(`openssl x509 -in ${leaf} -checkend ${364 * 86_400} && cmp ${leaf}.before-quorate-* /root/first.pem`);
  await expectExit(0, "certs", ...ofAll, "--json");
});

test("flanneld's certificate and its copy are renewed, and the printed restart leaves Docker running", async () => {
  await master.must(`openssl x509 -in ${flannelLeaf} -checkend 86400 && cmp ${flannelLeaf} ${ssl}/flanneld.pem`);
  const [command = "false"] = /systemctl .*/.exec(await expectExit(0, "certs", "renew", ...ofAll)) ?? [];
  const [flannel, docker] = [await master.must(pidOf("flanneld")), await master.must(pidOf("docker"))];
  await master.must(command);
  await master.must("systemctl is-active flanneld && systemctl is-active docker");
  expect(await master.must(pidOf("flanneld"))).not.toBe(flannel);
  expect(await master.must(pidOf("docker"))).toBe(docker);
  await master.must("systemctl stop flanneld");
  expect(await expectExit(0, "certs", ...ofAll)).toMatch(/flanneld\.pem\s+flannel: \d+ days/);
});

test("an API server that does not run is found by its unit, or by its manifest", async () => {
  const listed = /ssl\/kubernetes\.pem\s+api-server/;
  await master.must("systemctl stop kube-apiserver");
  expect(await expectExit(0, "certs", "-o", "wide", ...ofAll)).toMatch(listed);
  const command = ["kube-apiserver", "--etcd-certfile=/pki/kubernetes.pem"];
  const containers = [{ command, volumeMounts: [{ name: "pki", mountPath: "/pki" }] }];
  const pod = { kind: "Pod", spec: { containers, volumes: [{ name: "pki", hostPath: { path: ssl } }] } };
  await master.must(`rm /etc/systemd/system/kube-apiserver.service && systemctl daemon-reload
    mkdir /etc/kubernetes/manifests && echo '${JSON.stringify(pod)}' >/etc/kubernetes/manifests/api.json`);
  expect(await expectExit(0, "certs", ...ofAll)).toMatch(listed);
});

test("a run that was killed is finished by the next, which starts all members", async () => {
  await onMembers(`systemctl kill -s KILL etcd; systemctl stop etcd; cat /root/first.pem >${leaf}`);
  const child = operator.start(["certs", "renew", ...ofMembers, "--yes"]);
  child.stdout?.on("data", (chunk: Buffer) => chunk.includes("Renewed") && child.kill("SIGKILL"));
  expect(await once(child, "exit")).toEqual([null, "SIGKILL"]);
  await expectExit(0, "certs", "renew", ...ofMembers, "--yes", "--json");
  await expectLoopToPass();
  await onMembers(`cmp ${leaf}.before-quorate-* /root/first.pem`);
});

test("members whose hosts are not named are reported", async () => {
  expect(await expectExit(3, "certs", ...ofMembers.slice(0, 2))).toMatch(/also has etcd-host1 and etcd-host2/);
});

test("a bind mount of the file alone shows the new certificate", async () => {
  const host = lab.host("etcd-host0");
  await host.must(`sed -i '/^Type=/a BindReadOnlyPaths=${leaf}:/run/mounted.pem' /etc/systemd/system/etcd.service
    systemctl daemon-reload && systemctl restart etcd && cp ${leaf} /root/second.pem`);
  await expectExit(0, "certs", "renew", host.name, "--force", "--ca-key", "ca-key.pem", ...ofMembers, "--yes");
  await host.must(`cmp /proc/$(${pidOf("etcd")})/root/run/mounted.pem ${leaf} && ! cmp ${leaf} /root/second.pem`);
});

test("a certificate on a member's CRL is not signed, and a host that is down is named", async () => {
  const host = lab.host("etcd-host1");
  await host.must(`set -e; cd /root; cp ${leaf} revoked.pem; : >index
    printf '%s\\n' [ca] default_ca=own [own] database=index default_md=sha256 >ca.cnf
    ca='openssl ca -config ca.cnf -cert ${ssl}/ca.pem -keyfile ${ssl}/ca-key.pem'
    $ca -revoke ${leaf}; $ca -gencrl -crldays 1 -out crl.pem
    sed -i 's,--data-dir,--client-crl-file=/root/crl.pem &,' /etc/systemd/system/etcd.service
    systemctl daemon-reload; systemctl restart etcd`);
  await lab.host("etcd-host2").powerLoss();
  const output = await expectExit(3, "certs", "renew", "--force", ...ofMembers, "--yes");
  expect(output).toMatch(/10\.66\.3\.86 are unknown[^]*it\s+is\s+revoked/);
  await host.must(`cmp ${leaf} /root/revoked.pem`);
});
