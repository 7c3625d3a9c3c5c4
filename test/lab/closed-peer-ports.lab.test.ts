/**
 * The hosts admit exactly what the port check lists: the peer port from each other, and SSH and the client port from the
 * operator. Their sshd forwards nothing, and they have no openssl. The tests build on each other.
 */
import { readdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import type { CertificateRow } from "../../src/jobs/certs/certificate-rows.ts";
import { forbidForwarding } from "../disasters/recovering.ts";
import { must } from "./execute.ts";
import type { LabHost } from "./host.ts";
import { createLab, type Lab } from "./lab.ts";
import { inside, namespaceOf } from "./network.ts";
import { Operator } from "./operator.ts";
import { said } from "../support/ended.ts";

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

test("a new CA is proven at the peer ports", async () => {
  expect(await succeeds("certs", "rotate-ca", "--yes")).toContain("verify TLS on all 6 listeners");
  expect(await valueOf("kept")).toBe("yes");
});

test("a runner without the probe's key takes over, and rolls a changed setting out", async () => {
  const [exported, passphrase] = [join(lab.folder, "ci.age"), join(lab.folder, "passphrase")];
  writeFileSync(passphrase, "correct horse battery staple\n", { mode: 0o600 });
  await succeeds("state", "export", exported, "--for", "ci", "--passphrase-file", passphrase);
  operator = await Operator.of(lab);
  rmSync(operator.file);
  await succeeds("state", "import", exported, "--passphrase-file", passphrase);
  expect(readdirSync(operator.folder, { recursive: true }).join("\n")).not.toContain("probe-key");
  await Operator.of(lab, { folder: operator.folder, more: "service: { environment: { GOGC: '90' } }" });
  await succeeds("up", "--yes");
  for (const host of lab.hosts)
    expect(await host.must("cat /proc/$(systemctl show -P MainPID etcd)/environ")).toContain("GOGC=90");
});

test("`certs` shows what each peer port presents", async () => {
  const { certificates, remarks } = await operator.json<{ certificates: CertificateRow[]; remarks: string[] }>([
    "certs",
  ]);
  expect(remarks.filter((remark) => remark.includes(":2380"))).toEqual([]);
  for (const { name, address } of lab.hosts)
    expect(certificates.find(({ use }) => use === `${name} peer`)?.places).toContain(`https://${address}:2380`);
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

const recover = ["recover", "--yes", "--name", "lab", "--keep-uncommitted"];
const wipe = "systemctl stop etcd && rm -r /var/lib/etcd/member";

test("a member whose peer port answers only a surviving host is not taken for gone", async () => {
  const hidden = lab.host("etcd-host1");
  await lab.host("etcd-host0").must("systemctl stop etcd");
  await lab.host("etcd-host2").must(wipe);
  await admitFromOperator(hidden, "9");
  const printed = await fails("E_MAY_SERVE", ...recover, "--gone", hidden.name).finally(async () => {
    await hidden.must(wipe);
    await admitFromOperator(hidden, "22, 2379");
  });
  expect(printed).toContain("the host of etcd-host1 cannot be reached, but its etcd still runs: it answers");
});

test("a survivor whose peer port answers may have a quorum, while its client port is closed to this machine", async () => {
  const survivor = lab.host("etcd-host0");
  await survivor.must("systemctl start --no-block etcd");
  await admitFromOperator(survivor, "22");
  const printed = await fails("E_MAY_SERVE", ...recover).finally(() => admitFromOperator(survivor, "22, 2379"));
  expect(printed).toContain("etcd runs on etcd-host0 and does not answer this machine");
});

test("the cluster is recovered from that survivor, which has had no quorum since its start", async () => {
  await succeeds(...recover);
  expect(await valueOf("kept")).toBe("yes");
});

test("no process of the checks stays on a host", async () => {
  for (const host of lab.hosts)
    await expect.poll(() => host.must("pgrep -af '/dev/tc[p]' || true"), { timeout: 30_000 }).toBe("");
});
