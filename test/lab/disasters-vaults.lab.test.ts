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
  async (scene) => {
    const { host, far } = await newVaults(scene, ["far", "near"]);
    await host.powerLoss();
    const backup = await backUp(scene, { code: 3 });
    expect(backup.problems).toMatchObject([{ vault: far, code: "E_VAULT" }]);
    await scene.fails("E_VAULT", "restore", "--yes");
    await restoresTo(scene, backup, backup.name);
    await host.boot();
  },
);

disaster("the backup location is slow", "the backup waits for it, and is restored", async (scene) => {
  const { host, disturb } = await newVaults(scene);
  await addBallast(scene);
  await disturb("input", "limit rate over 100 kbytes/second counter drop");
  const backup = await backUp(scene);
  expect(await host.must("nft list table ip lab")).toMatch(/packets [1-9]/);
  await restoresTo(scene, backup);
  await heal(host);
});

disaster(
  "the backup location is cut off in mid-upload",
  "no object gets a name there; the other location has a restore-tested backup",
  async (scene) => {
    const { host, path, disturb } = await newVaults(scene, ["far", "near"]);
    await addBallast(scene);
    await disturb("input", "quota over 150 kbytes reject with tcp reset");
    const backup = await backUp(scene, { code: 3 });
    await heal(host);
    expect(await host.must(`find ${path} -type f -size +0 -printf %f`)).toMatch(/^\.snapshot\.db\.gz\.age\.\w{12}$/);
    await restoresTo(scene, backup);
  },
);

disaster(
  "the backup location falls silent in mid-download",
  "the restore gives up, and the cluster is untouched",
  async (scene) => {
    const { host, disturb } = await newVaults(scene, ["far"], { timeout: "10s" });
    await addBallast(scene);
    await backUp(scene);
    await disturb("output", "quota over 150 kbytes drop");
    await refusesRestore(scene, "E_VAULT");
    await heal(host);
  },
);

disaster(
  "the backup location's disk fills up during a backup",
  "the backup fails and leaves nothing; the one before is kept and restored",
  async (scene) => {
    const { host, path } = await newVaults(scene, ["far"], { keep: { last: 1 } });
    await addBallast(scene);
    await host.must(`mkdir ${path} && mount -t tmpfs small ${path}`);
    const backup = await backUp(scene);
    await host.must(`mount -o remount,size=${backup.bytes + 100_000} ${path}`);
    await scene.fails("space", "backup");
    expect(await host.must(`ls ${path}/backups`)).toBe(`${backup.name}\n`);
    await restoresTo(scene, backup);
  },
);

disaster(
  "the operator's disk fills up during a test restore",
  "the backup counts as neither restore-tested nor damaged, and passes its test later",
  async (scene) => {
    await newVaults(scene);
    const disk = await smallDisk(8 << 20);
    const backup = await backUp(scene, { code: 1, env: { TMPDIR: disk.path } }).finally(() => disk.unmount());
    expect(backup.problems).toMatchObject([{ code: "E_SCRATCH_ETCD" }]);
    await scene.must("backups");
    await refusesRestore(scene, "E_BACKUP_ABSENT");
    await scene.must("backup", "verify");
  },
);

disaster(
  "a follower is cut off from the others during a backup",
  "the snapshot comes from the other follower, with every acknowledged write",
  async (scene) => {
    await newVaults(scene);
    const { leader } = await scene.operator.json<{ leader: string }>(["status"]);
    const [stale, current] = tutorialHosts.map(({ name }) => name).filter((name) => name !== leader);
    await partition(
      scene.lab.host(stale ?? ""),
      tutorialHosts.filter(({ name }) => name !== stale),
    );
    const backup = await backUp(scene);
    await heal(scene.lab.host(stale ?? ""));
    expect(backup.member).toBe(current);
    await restoresTo(scene, backup);
  },
);

disaster(
  "the operator's clock jumps 100 days ahead and back",
  "backups stay due, retention keeps the last ones, and the last one is restored",
  async (scene) => {
    await newVaults(scene, ["far"], { every: "1d", keep: { last: 2 } });
    await backUp(scene, { args: ["--if-due"] });
    const ahead = await backUp(scene, { args: ["--if-due"], env: clockOffBy(100) });
    await scene.fails("future", "status");
    const last = await backUp(scene, { args: ["--if-due"] });
    expect((await scene.operator.json<BackupState>(["backups"])).backups).toMatchObject([
      { name: last.name },
      { name: ahead.name },
    ]);
    await restoresTo(scene, last);
  },
);
