import { expect } from "vitest";
import { disastersOf } from "../disasters/disaster.ts";
import { backUp, keptData, pids } from "../disasters/restoring.ts";
import { mendDisk } from "./faults.ts";
import { said } from "../support/ended.ts";

const disaster = disastersOf();

disaster(
  "All data is wiped, and every host reboots after the restore",
  "one command restores it; the watcher is told to read again; after the reboot it is still the restored cluster",
  async (cluster, place) => {
    const revision = await backUp(cluster);
    await place.wipe();
    await cluster.must("restore", "--yes");
    await place.clients.write();
    expect(place.clients.answers.map(({ type }) => type)).toContain("compacted");
    await Promise.all(place.lab.hosts.map((host) => host.reboot()));
    await place.clients.expectKept(revision);
  },
);

disaster(
  "Power is lost in the middle of a restore with `--fence`, three times",
  "`up` is refused; no client gets in, not even on a member's host; `restore` continues; the old data is kept",
  async (cluster, place) => {
    const { lab, operator, clients } = place;
    const revision = await backUp(cluster);
    await lab.host("etcd-host0").must("echo old > /var/lib/etcd/member/sign");
    const blackout = async (): Promise<void> => {
      await Promise.all(lab.hosts.map((host) => host.powerLoss()));
      await Promise.all(lab.hosts.map((host) => host.boot()));
      await cluster.fails("E_UNFINISHED", "up", "--yes");
    };
    // The runs end when the old members have stopped, the data has been exchanged, and the new members have started.
    expect((await operator.killedAt(24, "restore", "--yes", "--fence")).code).toBe(255);
    const acknowledged = clients.written.length;
    await blackout();
    expect(await pids(cluster)).toEqual(["0", "0", "0"]);
    expect((await operator.killedAt(6, "restore", "--yes")).code).toBe(255);
    await blackout();
    expect(await pids(cluster)).toEqual(["0", "0", "0"]);
    expect((await operator.killedAt(6, "restore", "--yes")).code).toBe(255);
    await blackout();
    for (const host of lab.hosts) {
      await host.must("systemctl is-active etcd");
      for (const address of ["127.0.0.1", host.address])
        expect((await host.exec(`bash -c ': </dev/tcp/${address}/2379'`)).stderr).toContain("refused");
    }
    expect(clients.written).toHaveLength(acknowledged);
    await cluster.must("restore", "--yes");
    await clients.expectKept(revision);
    expect(await lab.host("etcd-host0").must("cat /var/lib/etcd.aside-restore-*/member/sign")).toBe("old\n");
  },
);

disaster("Two restores start at once", "one restores, and the other is refused", async (cluster, place) => {
  const [revision, before] = [await backUp(cluster), await keptData(cluster)];
  const both = await Promise.all([1, 2].map(() => place.operator.quorate(["restore", "--yes"])));
  expect(both.filter(({ code }) => code !== 0).map(said)).toEqual([expect.stringMatching(/E_LOCKED|E_CHANGED/)]);
  expect(await keptData(cluster)).toBe(before + 1);
  await place.clients.expectKept(revision);
});

disaster(
  "A disk runs full during a restore",
  "the restore fails before any member stops, and nothing is lost",
  async (cluster, place) => {
    await backUp(cluster);
    const [host, before] = [place.lab.host("etcd-host1"), await pids(cluster)];
    // A restore empties this directory first, so the disk itself must be smaller than the database.
    await host.must(
      "mkdir -p /var/lib/etcd.aside-staged && mount -t tmpfs -o size=16k disk /var/lib/etcd.aside-staged",
    );
    await cluster.fails("E_NO_SPACE", "restore", "--yes");
    await mendDisk(host, "/var/lib/etcd.aside-staged");
    expect(await pids(cluster)).toEqual(before);
    await place.clients.expectKept();
  },
);

disaster(
  "A new disk is mounted for the data, and sshd forwards no ports",
  "`--fence` is refused before any change; without it, the data is restored onto that disk",
  async (cluster, place) => {
    const [revision, host] = [await backUp(cluster), place.lab.host("etcd-host2")];
    await place.wipe();
    await host.must("mount -t tmpfs -o size=1g disk /var/lib/etcd && mkdir /var/lib/etcd/lost+found");
    await host.must("sed -i '1i AllowTcpForwarding no' /etc/ssh/sshd_config && systemctl restart ssh");
    await cluster.fails("E_FENCE", "restore", "--yes", "--fence");
    await cluster.must("restore", "--yes");
    await place.clients.expectKept(revision);
    expect(await host.must("ls /var/lib/etcd")).toBe("lost+found\nmember\n");
  },
);
