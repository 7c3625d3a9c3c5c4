/** The machine that takes backups is replaced: its file and the location stay, and its records are gone. */
import { renameSync } from "node:fs";
import { expect, test } from "vitest";
import { open } from "../releases/opened.ts";
import { releases } from "../releases/releases.ts";
import { clientPort } from "../releases/workspace.ts";

/** The last one that began again at 1 with a new key. `lineage` in releases/store/locations.ts has made the stages. */
const release = releases.find(({ name }) => name === "5bd26f2")!;

async function site(stage: string) {
  const desk = await open<{ lastWithData: string }>(release, "lineage", stage);
  const file = desk.parsed<{ backup: object }>("cluster.yaml");
  const etcdctl = (...args: readonly string[]) =>
    desk.etcdctlAt(["--endpoints", `127.0.0.1:${clientPort(0)}`], ...args);
  return {
    desk,
    etcdctl,
    put: (value: string) => etcdctl("put", "/a", value),
    latest: (code = 0) => desk.ends(code, "keys", "get", "--from", "latest", "/a"),
    numbers: () => desk.backupsIn().map((name) => Number.parseInt(name, 10)),
    replaceMachine: () => renameSync(desk.at(".quorate"), desk.at("old")),
    trustOldKey(more: object = {}) {
      const backup = { ...file.backup, trust: ["old/etcd/signing/key.pub"], ...more };
      desk.write("cluster.yaml", JSON.stringify({ ...file, backup }));
    },
  };
}

test("a new machine warns of the unknown key, numbers above its backups, and prunes them once it trusts it", async () => {
  const { desk, put, latest, numbers, replaceMachine, trustOldKey } = await site("two-backups");
  replaceMachine();
  await put("third");
  expect(await desk.ends(0, "backup")).toMatch(
    /Backup 0003-.*Backup 0002-.* does not trust .*backup\.trust.*--signing-key/,
  );
  expect(await latest()).toContain("third");
  expect(numbers()).toEqual([1, 2, 3]);
  trustOldKey();
  await desk.ends(0, "backup", "prune");
  expect(numbers()).toEqual([2, 3]);
});

test("a new machine notices that the cluster is empty, before it trusts the old key", async () => {
  const { desk, latest, replaceMachine, trustOldKey } = await site("one-backup");
  replaceMachine();
  await desk.emptyPlainEtcd();
  expect(await desk.ends(3, "backup")).toContain("does not continue backup 0001-");
  expect(await latest(1)).toContain("E_BACKUP_SIGNATURE");
  trustOldKey();
  expect(await latest()).toContain("precious");
});

test("two series of a release are read in their true order, also by the archive", async () => {
  const { desk, latest, numbers, trustOldKey } = await site("two-series");
  trustOldKey();
  expect(await latest()).toContain("newest");
  await desk.ends(0, "backup", "prune");
  expect(numbers()).toEqual([1, 3]);
  expect(await desk.ends(0, "archive", "--once")).toContain("backup 0001-");
  expect(await desk.ends(0, "backup")).toContain("Backup 0004-");
  expect(numbers()).toEqual([1, 4]);
});

test("a break between two series keeps both, and is reported until the operator accepts it", async () => {
  const { desk, latest, numbers, trustOldKey } = await site("long-break");
  const { lastWithData } = desk.facts;
  trustOldKey();
  expect(await desk.ends(3, "backup")).toContain(`does not continue backup ${lastWithData}`);
  expect(numbers()).toEqual([1, 2, 2, 3, 4]);
  trustOldKey({ every: "1h" });
  expect(await desk.ends(3, "backup", "--if-due")).toContain("E_BACKUP_BREAK");
  trustOldKey();
  expect(await latest(1)).toMatch(new RegExp(`E_BACKUP_BREAK.*0004-.*${lastWithData}.*--accept-break`));
  expect(await desk.ends(0, "keys", "get", "/a", "--from", lastWithData)).toContain("precious");
  await desk.ends(0, "backup", "--accept-break");
  expect(await latest()).toContain("new");
  expect(numbers()).toEqual([2, 4, 5]);
  expect(desk.backupsIn()).toContain(lastWithData);
});

test(
  "neither an undo nor the history of a key takes values from before the cluster was emptied",
  { tags: ["promise/undelete"] },
  async () => {
    const { desk, etcdctl, put } = await site("one-backup");
    for (const path of ["vault", ".quorate"]) desk.remove(path);
    await desk.emptyPlainEtcd();
    await put("of the old life");
    await desk.ends(0, "archive", "--once");
    await etcdctl("del", "/a");
    await desk.ends(0, "archive", "--once", "--interval", "0.05");
    await desk.emptyPlainEtcd();
    for (let round = 0; round < 5; round += 1) await etcdctl("put", "/b", "new");
    await etcdctl("compact", "--physical", "6");
    await desk.ends(0, "backup", "--accept-break");
    const undo = ["keys", "undelete", "--prefix", "/a", "--yes"];
    expect(await desk.ends(1, ...undo)).toContain("E_NO_DELETION");
    await put("of the new life");
    await desk.ends(0, "backup");
    expect(await desk.ends(0, "keys", "history", "/a")).not.toContain("deleted");
  },
);

test("such a break counts before the old key is trusted, and is accepted with the public key that shows it", async () => {
  const { desk, latest } = await site("short-break");
  expect(await desk.ends(3, "backup")).toContain("does not continue backup 0002-");
  expect(await latest(1)).toMatch(/E_BACKUP_BREAK.*0002-.*not trusted without its --signing-key/);
  await desk.ends(0, "backup", "--accept-break", "--signing-key", "old/etcd/signing/key.pub");
  expect(await latest()).toContain("new");
});
