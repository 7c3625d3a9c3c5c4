/** @module-tag promise/hosts */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { createLab, type Lab } from "./lab.ts";
import { healthLine, Operator } from "./operator.ts";
import { said } from "../support/ended.ts";
import { snapshot } from "./snapshot.ts";

describe("a cluster that is managed as root", () => {
  let lab: Lab;
  let operator: Operator;
  const healthy = async (): Promise<void> => {
    const ended = await operator.quorate(["health"]);
    expect(ended.code, said(ended)).toBe(0);
    for (const host of lab.hosts) expect(ended.stdout).toMatch(healthLine(host.address));
  };
  beforeAll(async () => {
    lab = await createLab();
    operator = await Operator.of(lab);
  });
  afterAll(async () => {
    await lab.destroy();
  });

  test("can be planned without changing a host", async () => {
    const before = await Promise.all(lab.hosts.map(snapshot));
    const ended = await operator.quorate(["plan"]);
    expect(ended.code, said(ended)).toBe(2);
    expect(await Promise.all(lab.hosts.map(snapshot))).toEqual(before);
  });

  test("is created by `up`, which reports every member as healthy", async () => {
    const ended = await operator.quorate(["up", "--yes"]);
    expect(ended.code, said(ended)).toBe(0);
    for (const host of lab.hosts) expect(ended.stdout).toMatch(healthLine(host.address));
  });

  test("is healthy and usable with etcdctl", async () => {
    const health = await operator.etcdctl(["endpoint", "health"]);
    expect(`${health.stdout}${health.stderr}`.match(/is healthy/g), said(health)).toHaveLength(3);
    const members = await operator.etcdctl(["member", "list", "-w", "json"]);
    const listed = JSON.parse(members.stdout) as { members: { name: string }[] };
    expect(listed.members.map((member) => member.name).sort()).toEqual(["etcd-host0", "etcd-host1", "etcd-host2"]);
    expect((await operator.etcdctl(["put", "greeting", "hello"])).code).toBe(0);
    expect((await operator.etcdctl(["get", "greeting", "--print-value-only"])).stdout).toBe("hello\n");
  });

  test("is not changed by a second `up`, which touches no file", async () => {
    expect((await operator.quorate(["plan"])).code).toBe(0);
    const before = await Promise.all(lab.hosts.map(snapshot));
    const ended = await operator.quorate(["up", "--yes"]);
    expect(ended.code, said(ended)).toBe(0);
    expect(await Promise.all(lab.hosts.map(snapshot))).toEqual(before);
  });

  test("has files with the expected owners and modes, and runs etcd as its own user", async () => {
    for (const host of lab.hosts) {
      const mode = async (path: string): Promise<string> => (await host.must(`stat -L -c '%a %U:%G' ${path}`)).trim();
      expect(await mode("/var/lib/etcd")).toBe("700 etcd:etcd");
      const keys = (await host.must("find /etc/etcd /var/lib/quorate -name '*-key.pem'")).trim().split("\n");
      expect(keys.length).toBeGreaterThanOrEqual(2);
      for (const key of keys) expect(await mode(key), key).toBe("600 etcd:etcd");
      const open = await host.must(
        "find /etc/etcd /opt/etcd /var/lib/quorate /var/lib/etcd /etc/systemd/system/etcd.service ! -type l -perm /022",
      );
      expect(open, "writable by others").toBe("");
      expect((await host.must('ps -o user= -p "$(systemctl show --value -p MainPID etcd)"')).trim()).toBe("etcd");
    }
  });

  test("has the CA's key on no host, and each member's keys on one host only", async () => {
    const prints = new Set<string>();
    for (const host of lab.hosts) {
      expect(await host.must("find / -xdev -name '*ca*key*.pem' -not -path '/proc/*'")).toBe("");
      const keys = await host.must(
        "find /etc/etcd -name '*-key.pem' -type f -exec openssl pkey -in {} -pubout -outform der \\; | sha256sum",
      );
      prints.add(keys);
      const names = await host.must(
        "for c in $(find /etc/etcd -name 'server.pem'); do openssl x509 -in $c -noout -ext subjectAltName; done",
      );
      for (const other of lab.hosts) expect(names.includes(other.address)).toBe(other === host);
    }
    expect(prints.size).toBe(lab.hosts.length);
  });

  test("has units whose exposure systemd rates at most 2.0", async () => {
    for (const host of lab.hosts) {
      expect((await host.must("systemctl is-active etcd")).trim()).toBe("active");
      const rating = await host.must("systemd-analyze security etcd.service --no-pager | tail -n 1");
      expect(Number(/: ([\d.]+)/.exec(rating)?.[1]), rating).toBeLessThanOrEqual(2);
    }
  });

  test("lets etcd read the host's listen backlog and its own start time", async () => {
    const host = lab.hosts[0]!;
    const backlogs = await host.must("ss -Hltn 'sport = :2379' | awk '{ print $3 }' | sort -u");
    expect(backlogs).toBe(await host.must("cat /proc/sys/net/core/somaxconn"));
    const metrics = await host.must(`cd /etc/etcd/ssl/*/live
printf 'GET /metrics HTTP/1.0\\r\\n\\r\\n' |
  openssl s_client -quiet -connect 127.0.0.1:2379 -cert peer.pem -key peer-key.pem 2>/dev/null | grep ^process_`);
    expect(metrics).toContain("process_start_time_seconds ");
  });

  test("has no PrivateUsers on a host that allows no user namespaces", async () => {
    const host = lab.hosts[0]!;
    // The real limit is that of this whole machine, so only the host's view of it is changed.
    const limit = "/proc/sys/user/max_user_namespaces";
    const shown = (): Promise<string> => host.must("systemctl show -p MainPID -p PrivateUsers etcd");
    const before = await shown();
    expect(before).toContain("PrivateUsers=yes");
    await host.must(`echo 0 >/run/zero; mount --bind /run/zero ${limit}`);
    expect((await operator.quorate(["up", "--yes"])).code).toBe(0);
    expect(await shown()).toBe(before.replace("=yes", "=no"));
    await host.must(`umount ${limit}`);
    expect((await operator.quorate(["up", "--yes"])).code).toBe(0);
    expect(await shown()).toBe(before);
  });

  test("rejects connections without a certificate or with TLS 1.1", async () => {
    const ca = (
      await operator.lab.run(["sh", "-c", "find . -name 'ca.pem' | head -n 1"], { cwd: operator.folder })
    ).stdout.trim();
    for (const port of [2379, 2380]) {
      const to = `10.64.3.7:${port}`;
      // With TLS 1.3, the server rejects a client after the client's part of the handshake, so the client has to wait.
      const stay = ["-CAfile", ca, "-tls1_3", "-ign_eof"];
      const plain = await lab.run(["openssl", "s_client", "-connect", to, ...stay], {
        cwd: operator.folder,
        input: "GET / HTTP/1.0\n\n",
      });
      expect(plain.code).not.toBe(0);
      expect(`${plain.stdout}${plain.stderr}`).toMatch(/certificate required|alert|handshake failure/);
      const old = await lab.run(["openssl", "s_client", "-connect", to, "-tls1_1"], {
        cwd: operator.folder,
      });
      expect(old.code).not.toBe(0);
    }
  });

  test("has the journal of the run on every host, without private keys", async () => {
    for (const host of lab.hosts) {
      const journal = await host.must("cat /var/lib/quorate/*/runs/*.jsonl");
      expect(journal).toContain('"run-started"');
      expect(journal).not.toContain("PRIVATE KEY");
    }
    const log = await operator.quorate(["log"]);
    expect(log.code, said(log)).toBe(0);
  });

  test("recovers when all hosts reboot at once", async () => {
    await Promise.all(lab.hosts.map((host) => host.reboot()));
    const health = await operator.quorate(["health", "--json"]);
    if (health.code !== 0) await new Promise((resolve) => setTimeout(resolve, 5_000)); // an election may still be going on
    await healthy();
    expect((await operator.etcdctl(["get", "greeting", "--print-value-only"])).stdout).toBe("hello\n");
    expect((await operator.quorate(["plan"])).code).toBe(0);
  });

  test("keeps serving when one host loses power, reports that host, and recovers when it is back", async () => {
    await lab.host("etcd-host1").powerLoss();
    // A first request may be forwarded to the lost leader. etcd gives it up after seven seconds.
    await expect
      .poll(async () => (await operator.etcdctl(["put", "greeting", "still here"])).code, {
        timeout: 60_000,
        interval: 500,
      })
      .toBe(0);
    const health = await operator.quorate(["health"]);
    expect(health.code, said(health)).not.toBe(0);
    expect(health.stdout).toMatch(healthLine("10.64.3.7"));
    expect(health.stdout).toMatch(healthLine("10.66.3.86"));
    expect(`${health.stdout}${health.stderr}`).toContain("10.64.3.8");
    await lab.host("etcd-host1").boot();
    await lab.host("etcd-host1").must("for i in $(seq 100); do systemctl is-active -q etcd && break; sleep 0.1; done");
    await healthy();
  });
});
