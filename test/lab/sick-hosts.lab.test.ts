/** `status`, doctor and `recover-space` on real hosts that are slow, or whose disks are full or read-only. */
import { afterAll, beforeAll, expect, test } from "vitest";
import type { Diagnosis } from "../../src/engine/diagnosis/diagnosis.ts";
import type { StatusRow } from "../../src/render/status-rows.ts";
import { evidenceBy, labCluster, type LabCluster } from "./doctor-scene.ts";
import { said } from "../support/ended.ts";

const cleanUps: (() => unknown)[] = [];
let cluster: LabCluster;

beforeAll(async () => {
  cluster = await labCluster({ version: "3.5.30", atEnd: (clean) => void cleanUps.push(clean) }, { tls: false });
}, 300_000);

afterAll(async () => {
  for (const clean of cleanUps) await clean();
});

test("a host that needs 15 s for its shell, and whose journal stalls, is examined by its newest lines", async () => {
  const host = cluster.lab.host("etcd-host1");
  const stalling = 'case "$*" in *"-u etcd"*) /usr/bin/journalctl "$@" | head -n 5; exec sleep 60 ;; esac';
  await host.must(`cat >/usr/local/bin/journalctl <<'END'\n#!/bin/sh\n${stalling}\nexec /usr/bin/journalctl "$@"\nEND`);
  await host.must("chmod 755 /usr/local/bin/journalctl; echo 'sleep 15' >/root/.bashrc");
  const evidence = await evidenceBy(cluster.operator, []).finally(() =>
    host.must("rm /root/.bashrc /usr/local/bin/journalctl"),
  );
  expect(evidence.members[1]?.host).toMatchObject({ process: { state: "running" } });
  expect(evidence.sources).toContainEqual({
    kind: "log",
    of: host.name,
    state: "read",
    why: expect.stringContaining("a time limit has cut it off after its newest"),
  });
});

test("full disks are named by status and doctor, and refuse a defragmentation over --ssh", async () => {
  const { lab, operator, scene, sshFlags, endpointFlags } = cluster;
  const etcdctl = `etcdctl ${endpointFlags.join(" ")}`;
  // The same cluster as somebody else would run it, with small disks and a small quota.
  for (const host of lab.hosts) {
    await host.must("systemctl stop etcd && cp -a /var/lib/etcd /root/data");
    await host.must("mount -t tmpfs -o size=250m lab-disk /var/lib/etcd && cp -a /root/data/. /var/lib/etcd");
    const edits = "/QUORATE_CONFIG/d; /^UnsetEnvironment/d; /^Type=/a Environment=ETCD_QUOTA_BACKEND_BYTES=8000000";
    await host.must(
      `sed -i '${edits}' /etc/systemd/system/etcd.service; systemctl daemon-reload; systemctl start etcd`,
    );
  }
  const filling = await scene.shell(
    `for i in $(seq 30); do head -c 700000 /dev/zero | tr '\\0' v | ${etcdctl} put /key || break; done`,
  );
  expect(filling.stderr).toContain("database space exceeded");
  for (const host of lab.hosts)
    await host.must("head -c 300M /dev/zero >/var/lib/etcd/filler 2>/dev/null; truncate -s -2M /var/lib/etcd/filler");
  const names = lab.hosts.map(({ name }) => name);

  const refused = await operator.quorate(["recover-space", ...sshFlags, "--yes"]);
  expect(refused.code, said(refused)).toBe(1);
  expect(said(refused).match(/E_NO_SPACE/g), said(refused)).toHaveLength(1);
  for (const name of names) expect(said(refused).replaceAll(/\s+/g, " ")).toContain(`/var/lib/etcd on ${name} `);
  expect(said(refused)).not.toContain("is unknown");

  const doctor = await operator.quorate(["doctor", ...sshFlags, "--json"]);
  const { findings } = (JSON.parse(doctor.stdout) as { diagnosis: Diagnosis }).diagnosis;
  expect(findings[0]?.remedies[0]).toEqual({
    kind: "free-space",
    members: names,
    bytes: 2 ** 29,
    path: "/var/lib/etcd",
  });

  for (const host of lab.hosts) await host.must("mount -o remount,size=900m /var/lib/etcd");
  const recovered = await operator.quorate(["recover-space", ...sshFlags, "--yes"]);
  expect(recovered.code, said(recovered)).toBe(0);
  expect((await scene.shell(`${etcdctl} put /key small`)).code).toBe(0);

  const last = lab.host("etcd-host2");
  await last.exec("head -c 900M /dev/zero >>/var/lib/etcd/filler");
  for (const flags of [[], sshFlags]) {
    const json = await operator.quorate(["status", ...flags, "--json"]);
    const { members } = JSON.parse(json.stdout) as { members: readonly Pick<StatusRow, "disks">[] };
    expect(members.map(({ disks }) => disks?.[0]?.state)).toEqual(["enough", "enough", "full"]);
    const status = await operator.quorate(["status", ...flags]);
    expect(status.code, said(status)).toBe(0);
    expect(status.stdout.replaceAll(/\s+/g, " ")).toMatch(/^! .* etcd-host2 has a full disk/);
  }

  // The member crashes as soon as its database must grow.
  await scene.shell(`for i in $(seq 5); do head -c 700000 /dev/zero | tr '\\0' v | ${etcdctl} put /key$i; done`);
  await expect.poll(() => last.must("systemctl show --value -p NRestarts etcd"), { timeout: 60_000 }).not.toMatch(/^0/);
  const crashed = await operator.quorate(["status"]);
  expect(crashed.stdout.replaceAll(/\s+/g, " ")).toContain("free at least 512 MiB on the disk of etcd-host2");
}, 300_000);
