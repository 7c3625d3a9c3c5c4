import { readFileSync } from "node:fs";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { fillDisk, heal, mendDisk, noExec, partition, readOnly } from "./faults.ts";
import { createLab, type Lab } from "./lab.ts";

describe("a lab", () => {
  let lab: Lab;
  beforeAll(async () => {
    lab = await createLab();
  });
  afterAll(async () => {
    await lab.destroy();
  });

  test("runs systemd on every host, with a host name and machine ID of its own", async () => {
    const identities = new Set<string>();
    for (const host of lab.hosts) {
      expect((await host.must("systemctl is-system-running")).trim()).toBe("running");
      expect((await host.must("hostname")).trim()).toBe(host.name);
      expect((await host.must("cat /proc/1/comm")).trim()).toBe("systemd");
      identities.add(await host.must("cat /etc/machine-id"));
    }
    expect(identities.size).toBe(lab.hosts.length);
  });

  test("keeps units of different hosts apart, also those with the same name", async () => {
    const [one, other] = [lab.host("etcd-host0"), lab.host("etcd-host1")];
    for (const host of [one, other]) await host.must("systemd-run --quiet --unit=probe sleep 600");
    await one.must("systemctl stop probe");
    expect((await other.must("systemctl is-active probe")).trim()).toBe("active");
    await other.must("systemctl stop probe");
    for (const host of lab.hosts)
      expect(readFileSync(`/proc/${host.init}/cgroup`, "utf8")).toContain(`${lab.name}-${host.name}`);
  });

  test("lets the operator log in to every host as root and use sudo, with strict host key checks", async () => {
    for (const host of lab.hosts) {
      expect((await lab.ssh(`root@${host.address}`, "id -un")).stdout.trim()).toBe("root");
      expect((await lab.ssh(`ops@${host.name}`, "sudo -n id -un")).stdout.trim()).toBe("root");
      expect((await lab.ssh(`opspw@${host.address}`, "sudo -n id -un")).code).not.toBe(0);
      const withPassword = await lab.ssh(`opspw@${host.address}`, "sudo -S -p '' id -un", { input: "correct horse\n" });
      expect(withPassword.stdout.trim()).toBe("root");
    }
  });

  test("makes ssh refuse an unknown host key", async () => {
    const refused = await lab.run([
      "ssh",
      "-F",
      lab.env["QUORATE_SSH_CONFIG"]!,
      "-o",
      "UserKnownHostsFile=/dev/null",
      "-o",
      "BatchMode=yes",
      "root@10.64.3.7",
      "true",
    ]);
    expect(refused.code).toBe(255);
  });

  test("routes between the subnets of its hosts", async () => {
    await lab.host("etcd-host0").must("bash -c 'exec 3<>/dev/tcp/10.66.3.86/22'");
    await lab.host("etcd-host2").must("bash -c 'exec 3<>/dev/tcp/10.64.3.8/22'");
  });

  test("can partition hosts and undo it, also in one direction or for some ports", async () => {
    const [cut, peer] = [lab.host("etcd-host0"), lab.host("etcd-host2")];
    const reaches = async (): Promise<boolean> =>
      (await peer.exec("timeout 2 bash -c 'exec 3<>/dev/tcp/10.64.3.7/22'")).code === 0;
    await partition(cut, [peer]);
    expect(await reaches()).toBe(false);
    expect((await lab.ssh("root@10.64.3.7", "true")).code).toBe(0);
    await heal(cut);
    expect(await reaches()).toBe(true);
    await partition(cut, [peer], { direction: "out" });
    expect(await reaches()).toBe(false);
    await heal(cut);
    await partition(cut, [peer], { ports: [2380] });
    expect(await reaches()).toBe(true);
    await heal(cut);
  });

  test("can make a disk full, read-only or noexec, and undo it", async () => {
    const host = lab.host("etcd-host1");
    await fillDisk(host, "/opt/full");
    expect((await host.exec("echo word > /opt/full/file && cat /opt/full/file")).stdout).toBe("");
    await readOnly(host, "/opt/still");
    expect((await host.exec("touch /opt/still/file")).code).not.toBe(0);
    await noExec(host, "/opt/inert");
    expect((await host.exec("cp /bin/true /opt/inert/ && /opt/inert/true")).code).toBe(126);
    for (const path of ["/opt/full", "/opt/still", "/opt/inert"]) await mendDisk(host, path);
    await host.must("touch /opt/full/file /opt/still/file && cp /bin/true /opt/inert/ && /opt/inert/true");
  });

  test("keeps a host's disk through a power loss and a reboot", async () => {
    const host = lab.host("etcd-host1");
    await host.must("echo kept > /root/word");
    const boots = new Set([await host.must("journalctl --list-boots --no-pager | wc -l")]);
    await host.powerLoss();
    expect(host.isUp).toBe(false);
    expect((await lab.ssh("root@10.64.3.8", "true")).code).toBe(255);
    await host.boot();
    boots.add(await host.must("journalctl --list-boots --no-pager | wc -l"));
    await host.reboot();
    boots.add(await host.must("journalctl --list-boots --no-pager | wc -l"));
    expect(boots.size).toBe(3);
    expect((await lab.ssh("root@10.64.3.8", "cat /root/word")).stdout).toBe("kept\n");
  });
});
