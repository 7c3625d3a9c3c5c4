/** Vaults, disks, members and clocks that fail around a backup. */
import { expect } from "vitest";
import type { BackupState } from "../../src/index.ts";
import { disastersOf } from "../disasters/disaster.ts";
import {
  addBallast,
  backUp,
  clockOffBy,
  newVaults,
  refusesRestore,
  restoresTo,
  vaultHost,
} from "../disasters/vaults.ts";
import { smallDisk } from "../support/small-disk.ts";
import { heal, partition } from "./faults.ts";
import { tutorialHosts } from "./lab.ts";

const disaster = disastersOf(undefined, { hosts: [...tutorialHosts, vaultHost] });

disaster(
  "one of two backup locations is unreachable",
  "the other gets the backup, exit 3; it is restored once it is named",
  async (cluster) => {
    const { host, far } = await newVaults(cluster, ["far", "near"]);
    await host.powerLoss();
    const backup = await backUp(cluster, { code: 3 });
    expect(backup.problems).toMatchObject([{ vault: far, code: "E_VAULT" }]);
    await cluster.fails("E_VAULT", "restore", "--yes");
    await restoresTo(cluster, backup, backup.name);
    await host.boot();
  },
);

disaster("the backup location is slow", "the backup waits for it, and is restored", async (cluster) => {
  const { host, disturb } = await newVaults(cluster);
  await addBallast(cluster);
  await disturb("input", "limit rate over 100 kbytes/second counter drop");
  const backup = await backUp(cluster);
  expect(await host.must("nft list table ip lab")).toMatch(/packets [1-9]/);
  await restoresTo(cluster, backup);
  await heal(host);
});

disaster(
  "the backup location is cut off in mid-upload",
  "no object gets a name there; the other location has a restore-tested backup",
  async (cluster) => {
    const { host, path, disturb } = await newVaults(cluster, ["far", "near"]);
    await addBallast(cluster);
    await disturb("input", "quota over 150 kbytes reject with tcp reset");
    const backup = await backUp(cluster, { code: 3 });
    await heal(host);
    expect(await host.must(`find ${path} -type f -size +0 -printf %f`)).toMatch(/^\.snapshot\.db\.gz\.age\.\w{12}$/);
    await restoresTo(cluster, backup);
  },
);

disaster(
  "the backup location falls silent in mid-download",
  "the restore gives up, and the cluster is untouched",
  async (cluster) => {
    const { host, disturb } = await newVaults(cluster, ["far"], { timeout: "10s" });
    await addBallast(cluster);
    await backUp(cluster);
    await disturb("output", "quota over 150 kbytes drop");
    await refusesRestore(cluster, "E_VAULT");
    await heal(host);
  },
);

disaster(
  "the backup location's disk fills up during a backup",
  "the backup fails and leaves nothing; the one before is kept and restored",
  async (cluster) => {
    const { host, path } = await newVaults(cluster, ["far"], { keep: { last: 1 } });
    await addBallast(cluster);
    await host.must(`mkdir ${path} && mount -t tmpfs small ${path}`);
    const backup = await backUp(cluster);
    await host.must(`mount -o remount,size=${backup.bytes + 100_000} ${path}`);
    await cluster.fails("space", "backup");
    expect(await host.must(`ls ${path}/backups`)).toBe(`${backup.name}\n`);
    await restoresTo(cluster, backup);
  },
);

disaster(
  "the operator's disk fills up during a test restore",
  "the backup counts as neither restore-tested nor damaged, and passes its test later",
  async (cluster) => {
    await newVaults(cluster);
    const disk = await smallDisk(8 << 20);
    const backup = await backUp(cluster, { code: 1, env: { TMPDIR: disk.path } }).finally(() => disk.unmount());
    expect(backup.problems).toMatchObject([{ code: "E_SCRATCH_ETCD" }]);
    await cluster.must("backups");
    await refusesRestore(cluster, "E_BACKUP_ABSENT");
    await cluster.must("backup", "verify");
  },
);

disaster(
  "a follower is cut off from the others during a backup",
  "the snapshot comes from the other follower, with every acknowledged write",
  async (cluster, place) => {
    await newVaults(cluster);
    const { leader } = await place.operator.json<{ leader: string }>(["status"]);
    const [stale, current] = tutorialHosts.map(({ name }) => name).filter((name) => name !== leader);
    await partition(
      place.lab.host(stale ?? ""),
      tutorialHosts.filter(({ name }) => name !== stale),
    );
    const backup = await backUp(cluster);
    await heal(place.lab.host(stale ?? ""));
    expect(backup.member).toBe(current);
    await restoresTo(cluster, backup);
  },
);

disaster(
  "the operator's clock jumps 100 days ahead and back",
  "backups stay due, retention keeps the last ones, and the last one is restored",
  async (cluster, place) => {
    await newVaults(cluster, ["far"], { every: "1d", keep: { last: 2 } });
    await backUp(cluster, { args: ["--if-due"] });
    const ahead = await backUp(cluster, { args: ["--if-due"], env: clockOffBy(100) });
    await cluster.fails("future", "status");
    const last = await backUp(cluster, { args: ["--if-due"] });
    expect((await place.operator.json<BackupState>(["backups"])).backups).toMatchObject([
      { name: last.name },
      { name: ahead.name },
    ]);
    await restoresTo(cluster, last);
  },
);
