/**
 * Two real kube-apiservers in units follow their etcd. No package has flanneld, so a unit that runs etcdctl on
 * flanneld's variables stands in for it.
 * @module-tag control-plane
 */
import { copyFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { clients, needClients } from "../recovery/real-clients.ts";
import { voters } from "./change.ts";
import type { LabHost } from "./host.ts";
import { eventually } from "../harness/drivers/static-pods.ts";
import { createLab, type Lab } from "./lab.ts";
import { expectExit, expectServingDuring, hostsNamed, urlsOf } from "./listed-clients.ts";
import { Operator } from "./operator.ts";

const [old, fresh] = [
  ["a", "b", "c"],
  ["d", "e", "f"],
];
const more =
  "clients:\n  kube-apiserver: { hosts: [cp1, cp2] }\n  flannel: { hosts: [cp1], unit: flanneld, accept-full-access: true }";
const long = 1_800_000;

const apiServerUnit = ({ address }: LabHost) => `[Service]
User=nobody
StateDirectory=api
WorkingDirectory=/var/lib/api
EnvironmentFile=/etc/kubernetes/etcd/kube-apiserver.env
ExecStartPre=sh -c '[ -f key ] || openssl genrsa -out key; echo secret,admin,1,system:masters >tokens'
ExecStart=/usr/local/bin/kube-apiserver $KUBE_ETCD_ARGS --advertise-address=${address} --cert-dir=. \\
  --token-auth-file=tokens --authorization-mode=RBAC --service-account-issuer=lab \\
  --service-account-key-file=key --service-account-signing-key-file=key
TimeoutStopSec=3
`;

const etcdctl =
  "/usr/local/bin/etcdctl --endpoints=${FLANNELD_ETCD_ENDPOINTS} --cacert=${FLANNELD_ETCD_CAFILE} " +
  "--cert=${FLANNELD_ETCD_CERTFILE} --key=${FLANNELD_ETCD_KEYFILE}";

const flannelUnit = (environmentFile: string, check = "true") => `[Service]
EnvironmentFile=${environmentFile}
ExecStartPre=${check}
ExecStartPre=${etcdctl} get \${FLANNELD_ETCD_PREFIX}/config
ExecStart=${etcdctl} watch --prefix \${FLANNELD_ETCD_PREFIX}
`;

let lab: Lab;
let operator: Operator;
let nodes: [LabHost, LabHost];
let access: object;

async function install(host: LabHost, unit: string, text: string): Promise<void> {
  await writeFile(join(host.root, `etc/systemd/system/${unit}.service`), text);
  await host.must("systemctl daemon-reload");
}

const pidOf = (host: LabHost, unit: string) => host.must(`systemctl show --value --property=MainPID ${unit}`);
const apiServerPids = () => Promise.all(nodes.map((node) => pidOf(node, "kube-apiserver")));

async function readiness(): Promise<string[]> {
  const ask = String.raw`printf 'GET /readyz HTTP/1.0\r\n\r\n' | openssl s_client -quiet -connect 127.0.0.1:6443`;
  return Promise.all(nodes.map(async (node) => (await node.exec(ask)).stdout.split(" ")[1] ?? ""));
}

async function expectFlannelSees(word: string): Promise<void> {
  await operator.etcdctl(["put", "/kubernetes/network/probe", word]);
  await eventually(() => nodes[0].must("journalctl -u flanneld -o cat")).toContain(word);
}

beforeAll(async () => {
  needClients();
  lab = await createLab({ hosts: hostsNamed(...old, ...fresh, "cp1", "cp2") });
  nodes = [lab.host("cp1"), lab.host("cp2")];
  access = { servers: nodes.map(({ address }) => `https://${address}:6443`), token: "secret" };
  for (const node of nodes) {
    await copyFile(clients.apiServer, join(node.root, "usr/local/bin/kube-apiserver"));
    await install(node, "kube-apiserver", apiServerUnit(node));
  }
  operator = await Operator.of(lab, { members: old, more });
  await copyFile(join(operator.etcd, "etcdctl"), join(nodes[0].root, "usr/local/bin/etcdctl"));
}, long);
afterAll(() => lab?.destroy());

test(
  "stopped units only get the files, with which they start as their own user",
  async () => {
    await expectExit(operator, 0, "up", "--yes");
    expect(await apiServerPids()).toEqual(["0\n", "0\n"]);
    for (const node of nodes) await node.must("systemctl start kube-apiserver");
    await eventually(readiness).toEqual(["200", "200"]);
  },
  long,
);

test(
  "a unit with another environment file is not edited, and the plan prints its line",
  async () => {
    await nodes[0].must("cp /etc/flannel/etcd/flanneld.env /etc/default/flanneld");
    await install(nodes[0], "flanneld", flannelUnit("/etc/default/flanneld"));
    await nodes[0].must("systemctl start flanneld");
    expect(await expectExit(operator, 0, "up", "--yes")).toContain("EnvironmentFile=/etc/flannel/etcd/flanneld.env");
    expect(await nodes[0].must("cat /etc/systemd/system/flanneld.service")).toBe(flannelUnit("/etc/default/flanneld"));
    await install(
      nodes[0],
      "flanneld",
      flannelUnit("/etc/flannel/etcd/flanneld.env\nEnvironmentFile=/etc/default/flanneld"),
    );
    expect(await expectExit(operator, 0, "status")).toContain(
      "in /etc/systemd/system/flanneld.service, add this line at the end of [Service]: EnvironmentFile=/etc/flannel/etcd/flanneld.env",
    );
  },
  long,
);

test(
  "all members are replaced; a client that fails meanwhile gets its old files back",
  async () => {
    const file = "/etc/flannel/etcd/flanneld.env";
    const before = await nodes[0].must(`cat ${file}`);
    await install(nodes[0], "flanneld", flannelUnit(file, `grep -q ${lab.host("a").address} ${file}`));
    operator = await Operator.of(lab, { members: fresh, more, folder: operator.folder });
    await expectServingDuring(lab, access, async () => {
      expect(await expectExit(operator, 1, "up", "--yes")).toContain("It has its old files back, and is ready");
      expect(await nodes[0].must(`cat ${file}`)).toBe(before);
      await expectFlannelSees("with-the-old-files");
      await install(nodes[0], "flanneld", flannelUnit(file));
      await expectExit(operator, 0, "up", "--yes");
    });
    expect(await voters(operator)).toEqual(fresh);
    for (const node of nodes)
      expect(await node.must("pgrep -a kube-apiserver")).toContain(`--etcd-servers=${urlsOf(lab, fresh).join()} `);
    await expectFlannelSees("on-the-new-members");
  },
  long,
);

test(
  "an API server uses a renewed certificate without a restart, and flannel is restarted",
  async () => {
    const serial = () => nodes[1].must("openssl x509 -noout -serial -in /etc/kubernetes/etcd/kube-apiserver.pem");
    const [former, pids, flannel] = [await serial(), await apiServerPids(), await pidOf(nodes[0], "flanneld")];
    await expectExit(operator, 0, "certs", "renew", "--force", "--yes");
    expect(await serial()).not.toBe(former);
    expect(await pidOf(nodes[0], "flanneld")).not.toBe(flannel);
    // The first CRL restarts every member, so that only new connections with the new certificate are left.
    await expectExit(operator, 0, "certs", "revoke", former.trim().replace("serial=", ""), "--yes");
    await expectServingDuring(lab, access, async () => {
      expect(await expectExit(operator, 0, "certs")).toContain("kube-apiserver on cp2: expires");
    });
    expect(await apiServerPids()).toEqual(pids);
  },
  long,
);

test(
  "the API servers change to another user as authentication is enabled",
  async () => {
    const users = "k8s: { roles: [root], certificate: true }, flannel: { roles: [root], certificate: true }";
    const withAuth = `${more.replace("cp2]", "cp2], etcd-user: k8s")}\nauth: { users: { ${users} } }`;
    await Operator.of(lab, {
      members: fresh,
      more: withAuth.replace("cp2]", "cp2], unit: api"),
      folder: operator.folder,
    });
    expect(await expectExit(operator, 1, "up", "--yes")).toContain("runs, but its host has no unit api");
    await Operator.of(lab, { members: fresh, more: withAuth, folder: operator.folder });
    await expectServingDuring(lab, access, async () => void (await expectExit(operator, 0, "up", "--yes")));
    expect(await readiness()).toEqual(["200", "200"]);
  },
  long,
);

test(
  "a client's host that is down blocks neither a backup nor a restore",
  async () => {
    const pid = await pidOf(nodes[0], "kube-apiserver");
    await nodes[1].powerLoss();
    await expectExit(operator, 0, "backup");
    expect(await expectExit(operator, 0, "restore", "--yes")).toContain("kube-apiserver on cp2 was not checked");
    expect([pid, "0\n"]).not.toContain(await pidOf(nodes[0], "kube-apiserver"));
  },
  long,
);

test(
  "destroy names the clients, and leaves them alone",
  async () => {
    const files = () => nodes[0].must("sha256sum /etc/kubernetes/etcd/*.* /etc/flannel/etcd/*.*");
    const before = await files();
    expect(await expectExit(operator, 0, "destroy", "--yes", "--name", "lab")).toContain(
      "these clients lose their etcd",
    );
    expect(await files()).toBe(before);
  },
  long,
);
