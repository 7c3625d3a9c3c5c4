/** The tutorial's hosts behind the rules that firewalld and ufw make. Scripts answer for those two programs. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { must } from "./execute.ts";
import type { LabHost } from "./host.ts";
import { createLab, type Lab } from "./lab.ts";
import { inside, namespaceOf } from "./network.ts";
import { healthLine, Operator } from "./operator.ts";
import { said } from "../support/ended.ts";

let lab: Lab;
let operator: Operator;

beforeAll(async () => {
  lab = await createLab();
  operator = await Operator.of(lab);
});
afterAll(() => lab.destroy());

const rejection = "reject with icmpx admin-prohibited";

async function allowOnly(host: LabHost, ports: string, verdict: string, outgoing = "accept"): Promise<void> {
  const input = `add table inet gate
    flush table inet gate
    add chain inet gate in { type filter hook input priority 0; }
    add chain inet gate out { type filter hook output priority 0; }
    add rule inet gate in iifname != lo tcp dport != { ${ports} } tcp flags & (syn | ack) == syn ${verdict}
    add rule inet gate out ${outgoing}\n`;
  await must(inside(namespaceOf(host.lab, host.name), ["nft", "-f", "-"]), { input });
}

const install = (host: LabHost, program: string, script: string): Promise<string> =>
  host.must(`printf '#!/bin/sh\\n%s\\n' '${script}' >/usr/sbin/${program} && chmod +x /usr/sbin/${program}`);

async function refusal(): Promise<string> {
  const up = await operator.quorate(["up", "--yes"]);
  console.log(said(up));
  expect(up.code, said(up)).toBe(1);
  expect(said(up).match(/E_PORT_BLOCKED/g), said(up)).toHaveLength(1);
  return said(up).replace(/\s+/g, " ");
}

test("hosts that reject get the commands of firewalld, and nothing is installed", async () => {
  for (const host of lab.hosts) {
    await allowOnly(host, "22", rejection);
    await install(host, "firewall-cmd", '[ "$1" = --state ] || { ip link show "${1#*=}" >&2 && echo public; }');
  }
  const printed = await refusal();
  expect(printed).toContain("etcd-host0 (10.64.3.7) port 2380 from etcd-host1 and etcd-host2: no route to host");
  expect(printed).toContain("etcd-host2 (10.66.3.86) port 2379 from this machine: no route to host");
  expect(printed).toContain("`firewall-cmd --zone=public --add-port=2379/tcp --add-port=2380/tcp --permanent`");
  for (const host of lab.hosts) expect(await host.must("ls /etc/systemd/system /var/lib")).not.toContain("etcd");
});

test("hosts that drop get the command of ufw where it is active, and else plain words", async () => {
  for (const host of lab.hosts) {
    await allowOnly(host, "22", "drop");
    await install(host, "firewall-cmd", "echo not running; exit 252");
    await install(host, "ufw", `echo Status: ${host.name === "etcd-host2" ? "inactive" : "active"}`);
  }
  const printed = await refusal();
  expect(printed).toContain("port 2380 from etcd-host1 and etcd-host2: no answer within 4 s");
  expect(printed).toContain("on etcd-host0 and etcd-host1, run `ufw allow 2379,2380/tcp`");
  expect(printed).toContain("allow TCP ports 2379 and 2380 in the firewall of etcd-host2; if a cloud's security group");
});

test("a host without bash is not refused, and a blocked client port gets the advice of a tunnel", async () => {
  for (const host of lab.hosts) await allowOnly(host, "22, 2380", rejection);
  const bare = lab.host("etcd-host1");
  await bare.must("usermod --shell /bin/sh root && mv /usr/bin/bash /root/bash");
  const printed = await refusal().finally(() => bare.must("mv /root/bash /usr/bin/bash"));
  expect(printed).not.toContain("2380");
  expect(printed).toContain("`ssh.ports: tunnel`");
});

test("with open ports a cluster forms, although a host does not answer where nothing listens", async () => {
  await allowOnly(lab.host("etcd-host0"), "22, 2379, 2380", rejection);
  await allowOnly(lab.host("etcd-host1"), "22, 2379, 2380", "drop", "tcp flags & rst == rst drop");
  await Operator.of(lab, { folder: operator.folder, members: ["etcd-host0", "etcd-host1"], more: "allow-even: true" });
  const up = await operator.quorate(["up", "--yes"]);
  expect(up.stdout, said(up)).toMatch(healthLine("10.64.3.8"));
});

test("a member is added only once its peer port is open", async () => {
  await Operator.of(lab, { folder: operator.folder });
  await allowOnly(lab.host("etcd-host2"), "22, 2379", rejection);
  expect(await refusal()).toContain("connections to TCP port 2380 of etcd-host2 do not get through");
  const listed = await operator.etcdctl(["member", "list"]);
  expect(listed.stdout.trim().split("\n")).toHaveLength(2);
  await allowOnly(lab.host("etcd-host2"), "22, 2379, 2380", rejection);
  const up = await operator.quorate(["up", "--yes"]);
  expect(up.code, said(up)).toBe(0);
  expect(up.stdout).toMatch(healthLine("10.66.3.86"));
});
