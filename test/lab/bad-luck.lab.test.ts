/** The first `up` on hosts with faults. */
import { readFile, writeFile } from "node:fs/promises";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from "vitest";
import { fillDisk, heal, mendDisk, noExec, partition, readOnly } from "./faults.ts";
import { createLab, type Lab } from "./lab.ts";
import { healthLine, Operator } from "./operator.ts";
import { type Ended, said } from "../support/ended.ts";
import { snapshot } from "./snapshot.ts";

let lab: Lab;
let operator: Operator;

/** Expects that `up` fails with this code, prints these names, and changes no host. */
const refuses = async (code: string, ...names: string[]): Promise<Ended> => {
  const before = await Promise.all(lab.hosts.filter((host) => host.isUp).map(snapshot));
  const up = await operator.quorate(["up", "--yes"]);
  expect(up.code, said(up)).toBe(1);
  const printed = `${up.stdout}${up.stderr}`;
  for (const wanted of [code, ...names]) expect(printed).toContain(wanted);
  expect(printed).not.toMatch(/\n\s+at .*\.js:\d+/);
  expect(await Promise.all(lab.hosts.filter((host) => host.isUp).map(snapshot))).toEqual(before);
  return up;
};

/** Expects that the same command succeeds once the cause is removed. */
const succeeds = async (): Promise<void> => {
  const up = await operator.quorate(["up", "--yes"]);
  expect(up.code, said(up)).toBe(0);
  for (const host of lab.hosts) expect(up.stdout).toMatch(healthLine(host.address));
};

// A refusal changes no host, so these tests share a lab. Each removes its fault, and the last one builds the cluster.
describe("the first `up`", () => {
  beforeAll(async () => {
    lab = await createLab();
  });
  beforeEach(async () => {
    operator = await Operator.of(lab);
  });
  afterAll(() => lab.destroy());

  test("refuses an unknown host key, and prints its fingerprint", async () => {
    const known = await readFile(lab.knownHosts, "utf8");
    await writeFile(lab.knownHosts, known.replace(/^10\.64\.3\.8,.*\n/m, ""));
    const print =
      (await lab.host("etcd-host1").must("ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub")).split(" ")[1] ?? "";
    await refuses("E_SSH_HOST_KEY_UNKNOWN", "etcd-host1", print);
    await writeFile(lab.knownHosts, known);
  });

  test("refuses a changed host key", async () => {
    const known = await readFile(lab.knownHosts, "utf8");
    await writeFile(
      lab.knownHosts,
      known.replace(/^10\.64\.3\.8,.*$/m, `10.64.3.8 ${await lab.host("etcd-host0").publicKey()}`),
    );
    await refuses("E_SSH_HOST_KEY_CHANGED", "etcd-host1");
    await writeFile(lab.knownHosts, known);
  });

  test("reports a host that accepts none of the operator's keys as such, not as unreachable", async () => {
    await lab.host("etcd-host1").must("mv /root/.ssh/authorized_keys /root/.ssh/other");
    await refuses("E_SSH_DENIED", "etcd-host1");
    await lab.host("etcd-host1").must("mv /root/.ssh/other /root/.ssh/authorized_keys");
  });

  test("reports a port that is in use, and the process that uses it", async () => {
    const host = lab.host("etcd-host1");
    await host.must("systemd-run --quiet --unit=squatter openssl s_server -accept 2380 -nocert");
    await host.must("for i in $(seq 50); do ss -ltn | grep -q :2380 && break; sleep 0.1; done");
    await refuses("E_PORT_TAKEN", "2380", "openssl");
    await host.must("systemctl stop squatter");
  });

  test("is refused when another etcd uses the client port, and does not stop that etcd", async () => {
    const host = lab.host("etcd-host0");
    await host.must("mkdir -p /run/foreign && chmod 755 /run/foreign");
    await lab.run([
      "scp",
      "-q",
      "-F",
      lab.env["QUORATE_SSH_CONFIG"] ?? "",
      `${operator.etcd}/etcd`,
      "root@10.64.3.7:/usr/local/bin/etcd",
    ]);
    await host.must("systemd-run --quiet --unit=theirs etcd --data-dir=/run/foreign");
    await host.must("for i in $(seq 100); do ss -ltn | grep -q :2379 && break; sleep 0.1; done");
    await refuses("E_PORT_TAKEN", "2379", "etcd");
    expect((await host.must("systemctl is-active theirs")).trim()).toBe("active");
    await host.must("systemctl stop theirs && rm /usr/local/bin/etcd");
  });

  test("is refused when the disk for the binaries is full", async () => {
    await fillDisk(lab.host("etcd-host0"), "/opt/etcd");
    await refuses("E_NO_SPACE", "/opt/etcd", "etcd-host0");
    await mendDisk(lab.host("etcd-host0"), "/opt/etcd");
  });

  test("is refused when the disk for the data is read-only", async () => {
    await readOnly(lab.host("etcd-host0"), "/var/lib");
    await refuses("E_READ_ONLY", "etcd-host0");
    await mendDisk(lab.host("etcd-host0"), "/var/lib");
  });

  test("is refused when the disk for the binaries is mounted with noexec", async () => {
    await noExec(lab.host("etcd-host1"), "/opt");
    await refuses("E_NOEXEC", "etcd-host1");
    await mendDisk(lab.host("etcd-host1"), "/opt");
  });

  test("refuses an address that the member's host does not have", async () => {
    const file = await readFile(operator.file, "utf8");
    await writeFile(
      operator.file,
      file.replace("etcd-host1: 10.64.3.8", "etcd-host1: { address: 10.64.3.9, ssh: { host: 10.64.3.8 } }"),
    );
    await refuses("E_ADDRESS_NOT_HERE", "10.64.3.9");
  });

  test("refuses two members on one machine", async () => {
    const file = await readFile(operator.file, "utf8");
    await writeFile(
      operator.file,
      file.replace("etcd-host1: 10.64.3.8", "etcd-host1: { address: 10.64.3.8, ssh: { host: 10.64.3.7 } }"),
    );
    await refuses("E_SAME_MACHINE", "etcd-host0", "etcd-host1");
  });

  test("reports a data directory that is not empty, and moves it aside only on request", async () => {
    const host = lab.host("etcd-host2");
    await host.must("mkdir -p /var/lib/etcd && echo precious > /var/lib/etcd/notes.txt");
    await refuses("E_DATA_FOREIGN", "/var/lib/etcd", "notes.txt");
    const up = await operator.quorate(["up", "--yes", "--move-aside", "etcd-host2"]);
    expect(up.code, said(up)).toBe(0);
    for (const { address } of lab.hosts) expect(up.stdout).toMatch(healthLine(address));
    expect(await host.must("cat /var/lib/etcd.aside-*/notes.txt")).toBe("precious\n");
  });
});

describe("the first `up` that is run again", () => {
  beforeEach(async () => {
    lab = await createLab();
    operator = await Operator.of(lab);
  });
  afterEach(() => lab.destroy());

  test("is refused with one host of three, forms a quorum with two, and adds the third later", async () => {
    const late = lab.host("etcd-host2");
    await Promise.all([lab.host("etcd-host1").powerLoss(), late.powerLoss()]);
    await refuses("E_TOO_FEW_HOSTS", "etcd-host1", "etcd-host2");
    await lab.host("etcd-host1").boot();
    const up = await operator.quorate(["up", "--yes"]);
    expect(up.code, said(up)).toBe(3);
    expect(`${up.stdout}${up.stderr}`).toContain("etcd-host2");
    expect(up.stdout).toMatch(healthLine("10.64.3.7"));
    expect(up.stdout).toMatch(healthLine("10.64.3.8"));
    await late.boot();
    await succeeds();
  });

  test("fails with a timeout while members cannot reach each other, and succeeds once they can", async () => {
    for (const host of lab.hosts) {
      await partition(
        host,
        lab.hosts.filter((other) => other !== host),
        // The check before the first start cannot tell this from ports at which nothing listens yet.
        { ports: [2380], direction: "in", resets: true },
      );
    }
    const up = await operator.quorate(["up", "--yes"]);
    expect(up.code, said(up)).toBe(1);
    expect(`${up.stdout}${up.stderr}`).toMatch(/E_NO_EFFECT|E_MEMBER_FAILED|E_NOT_SERVING/);
    for (const host of lab.hosts) await heal(host);
    await succeeds();
  });
});
