/** Hosts whose firewall rejects the sixth SSH connection, as `ufw limit ssh` does. The tests build on each other. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import { withAccess } from "../../src/adapters/host/access.ts";
import { isProhibited } from "../../src/adapters/host/ssh/prohibition.ts";
import { openSshShell } from "../../src/adapters/host/ssh/ssh-host.ts";
import type { SshTarget } from "../../src/adapters/host/ssh/ssh-target.ts";
import { openTunnel } from "../../src/adapters/host/ssh/tunnel.ts";
import { faults } from "../harness/faults.ts";
import { beforeFault } from "../harness/repairs.ts";
import { must } from "./execute.ts";
import { inside, namespaceOf } from "./network.ts";
import { said } from "../support/ended.ts";
import { Units } from "../harness/drivers/units.ts";
import { testOn } from "../harness/fixture.ts";
import { kubespray } from "./set-ups/on-hosts.ts";

const units = await Units.of(kubespray);
const test = testOn(() => Promise.resolve(units));
const { hosts } = units.lab;

/** The allowance does not return during a test, so a slow machine makes none easier. */
async function allowLogins(count: number): Promise<void> {
  const input = `add table ip logins
    flush table ip logins
    add chain ip logins input { type filter hook input priority 0; }
    add rule ip logins input tcp dport 22 tcp flags == syn limit rate over 1/hour burst ${count} packets reject\n`;
  for (const host of hosts) await must(inside(namespaceOf(host.lab, host.name), ["nft", "-f", "-"]), { input });
}

const acceptedLogins = (): Promise<number[]> =>
  Promise.all(hosts.map(async (host) => (await host.must("journalctl -o cat")).split("Accepted publickey").length - 1));

test("`doctor --fix` repairs two damaged members with two logins on each host, and leaves no session", async ({
  cluster,
  place,
}) => {
  await beforeFault(cluster);
  await faults["a lost quorum"].stage(place, place.members.slice(1));
  const status = async (): Promise<string> => said(await place.etcdctl("etcd1", ["endpoint", "status"]));
  await expect.poll(status, { timeout: 60_000, interval: 500 }).toContain("no leader");
  await allowLogins(5);
  const before = await acceptedLogins();
  const ended = await cluster.fix("--name", "etcd");
  expect(await acceptedLogins(), said(ended)).toEqual(before.map((count) => count + 2));
  await cluster.expectRepaired(ended);
  for (const host of hosts)
    await expect.poll(() => host.must("ss -Htn state established sport = :22"), { timeout: 30_000 }).toBe("");
});

test("an sshd that allows one session for each login is reached too", async ({ cluster }) => {
  await allowLogins(100);
  for (const host of hosts) await host.must("sed -i '1i MaxSessions 1' /etc/ssh/sshd_config && systemctl restart ssh");
  const ended = await cluster.run("backup", "--vault", "v");
  expect(ended.code, said(ended)).toBe(0);
});

const first = units.hostOf("etcd1");
const target: SshTarget = {
  kind: "ssh",
  host: first.address,
  user: "root",
  port: undefined,
  identity: undefined,
  jump: undefined,
  ports: "tunnel",
  become: "none",
};
const options = {
  program: join(units.lab.folder, "ssh-in-lab"),
  environment: { ...process.env, ...units.lab.env },
};
writeFileSync(options.program, `#!/bin/sh\nexec ${inside(units.lab.name, ["ssh"]).join(" ")} "$@"\n`, {
  mode: 0o700,
});

test("a second shell beyond that limit works, and so does one after the connection was lost", async () => {
  await withAccess(async () => {
    for (const round of ["before", "after"]) {
      const shells = [openSshShell("a", target, options), openSshShell("b", target, options)];
      for (const one of shells) expect(String((await one.run({ script: `printf ${round}` })).stdout)).toBe(round);
      // The parent of a shell is the sshd of its connection.
      for (const one of shells)
        await expect(one.run({ script: "kill -KILL $PPID; sleep 5" })).rejects.toMatchObject({ code: "E_HOST_LOST" });
    }
  });
});

test("a later tunnel adds its port to the same login", async () => {
  await first.must("sed -i '1i PermitOpen 127.0.0.1:2379' /etc/ssh/sshd_config && systemctl restart ssh");
  await allowLogins(1);
  await withAccess(async () => {
    for (const port of [2380, 2379, 2381]) {
      const address = { host: "127.0.0.1", port };
      const tunnel = openTunnel("a", target, [address], options);
      expect(await isProhibited(tunnel, address)).toBe(port !== 2379);
      tunnel.close();
    }
  });
});

test("a refusal right after a login is not blamed on a stopped sshd", async ({ cluster }) => {
  await allowLogins(1);
  const printed = said(await cluster.run("doctor", "--sample", "0.5")).replace(/\s+/g, " ");
  expect(printed).toContain("right after it has accepted a login");
  expect(printed).not.toContain("start sshd");
});
