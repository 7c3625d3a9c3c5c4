/**
 * The hosts admit exactly what the port check lists: the peer port from each other, and SSH and the client port from the
 * operator. Their sshd forwards nothing, and they have no openssl. The tests build on each other.
 */
import { afterAll, beforeAll, expect, test } from "vitest";
import { forbidForwarding } from "../recovery/lab-scene.js";
import { must } from "./execute.js";
import type { LabHost } from "./host.js";
import { createLab, type Lab } from "./lab.js";
import { inside, namespaceOf } from "./network.js";
import { Operator, said } from "./operator.js";

let lab: Lab;
let operator: Operator;

const operatorAddresses = "{ 10.64.3.1, 10.66.3.1 }";

async function admitFromOperator(host: LabHost, ports: string): Promise<void> {
  const input = `add table inet gate
    flush table inet gate
    add chain inet gate in { type filter hook input priority 0; }
    add rule inet gate in ip saddr ${operatorAddresses} tcp dport != { ${ports} } drop\n`;
  await must(inside(namespaceOf(host.lab, host.name), ["nft", "-f", "-"]), { input });
}

beforeAll(async () => {
  lab = await createLab();
  operator = await Operator.of(lab);
  for (const host of lab.hosts) {
    await admitFromOperator(host, "22, 2379");
    await forbidForwarding(host);
    await host.must("rm /usr/bin/openssl");
  }
});
afterAll(() => lab.destroy());

async function succeeds(...args: readonly string[]): Promise<string> {
  const ended = await operator.quorate(args);
  expect(ended.code, said(ended)).toBe(0);
  expect(said(ended)).not.toContain("peer port does not answer");
  return said(ended);
}

async function fails(code: string, ...args: readonly string[]): Promise<string> {
  const ended = await operator.quorate(args);
  expect(ended.code, said(ended)).toBe(1);
  expect(said(ended)).toContain(code);
  return said(ended).replace(/\s+/g, " ");
}

const valueOf = async (key: string): Promise<string> =>
  (await operator.etcdctl(["get", key, "--print-value-only"])).stdout.trim();

test("the first `up` forms the cluster, with one login on each host", async () => {
  await succeeds("up", "--yes");
  for (const host of lab.hosts)
    expect((await host.must("journalctl -o cat")).match(/Accepted publickey/g)).toHaveLength(1);
  await operator.etcdctl(["put", "kept", "yes"]);
  expect(await valueOf("kept")).toBe("yes");
});

test("a changed setting is rolled out", async () => {
  await Operator.of(lab, { folder: operator.folder, more: "service: { environment: { GOGC: '90' } }" });
  await succeeds("up", "--yes");
  for (const host of lab.hosts)
    expect(await host.must("cat /proc/$(systemctl show -P MainPID etcd)/environ")).toContain("GOGC=90");
});

test("`certs` shows what each peer port presents", async () => {
  const { rows, remarks } = await operator.json<{ rows: { use: string; places: string[] }[]; remarks: string[] }>([
    "certs",
  ]);
  expect(remarks).toEqual([]);
  for (const { name, address } of lab.hosts)
    expect(rows.find(({ use }) => use === `${name} peer`)?.places).toContain(`https://${address}:2380`);
});

test("a new CA is proven at the peer ports", async () => {
  expect(await succeeds("certs", "rotate-ca", "--yes")).toContain("verify TLS on all 6 listeners");
  expect(await valueOf("kept")).toBe("yes");
});

test("doctor finds no fault", async () => {
  expect(await succeeds("doctor", "--sample", "0.5")).toContain("healthy");
});

test("a backup is restored", async () => {
  await succeeds("backup");
  await operator.etcdctl(["put", "kept", "no"]);
  await succeeds("restore", "latest", "--yes", "--no-fence");
  expect(await valueOf("kept")).toBe("yes");
});

test("`recover` refuses a working cluster whose peer ports answer, while its client ports are closed", async () => {
  for (const host of lab.hosts) await admitFromOperator(host, "22");
  const printed = await fails("E_MAY_SERVE", "recover", "--yes").finally(() =>
    Promise.all(lab.hosts.map((host) => admitFromOperator(host, "22, 2379"))),
  );
  expect(printed).toContain("does not answer this machine, so it may have a quorum");
});

test("a member whose peer port answers only a surviving host is not taken for gone", async () => {
  const [survivor, hidden, stopped] = ["etcd-host0", "etcd-host1", "etcd-host2"].map((name) => lab.host(name));
  await Promise.all([survivor, stopped].map((host) => host?.must("systemctl stop etcd")));
  await stopped?.must("rm -r /var/lib/etcd/member");
  await admitFromOperator(lab.host("etcd-host1"), "9");
  const printed = await fails("E_MAY_SERVE", "recover", "--yes", "--gone", "etcd-host1");
  expect(printed).toContain("the host of etcd-host1 cannot be reached, but its etcd still runs: it answers");
  await hidden?.must("systemctl stop etcd && rm -r /var/lib/etcd/member");
  await admitFromOperator(lab.host("etcd-host1"), "22, 2379");
});

test("the cluster is recovered from a survivor that runs without a quorum", async () => {
  await lab.host("etcd-host0").must("systemctl start --no-block etcd");
  await succeeds("recover", "--yes", "--keep-uncommitted");
  expect(await valueOf("kept")).toBe("yes");
});

test("no process of the checks stays on a host", async () => {
  for (const host of lab.hosts)
    await expect.poll(() => host.must("pgrep -af '/dev/tc[p]' || true"), { timeout: 30_000 }).toBe("");
});
