/** The machine that takes backups is replaced: its file and the location stay, and its records are gone. */
import { execFile } from "node:child_process";
import { renameSync, rmSync } from "node:fs";
import { promisify } from "node:util";
import { beforeAll, expect, onTestFinished, test } from "vitest";
import { Desk, endpointOf } from "../backup/desk.ts";
import { quickMain } from "../releases/bundle-release.ts";
import { buildReleases, releases } from "../releases/releases.ts";
import { realEtcd } from "../support/real-etcd.ts";

const version = "3.5.30";
/** The last one that began again at 1 with a new key. */
const release = releases.find(({ name }) => name === "5bd26f2")!;
beforeAll(() => buildReleases());

async function site() {
  const etcd = await realEtcd({ version, tls: false });
  onTestFinished(() => etcd.remove());
  const desk = new Desk(version);
  const configure = (more: object = {}) =>
    desk.write("cluster.yaml", {
      endpoints: [endpointOf(etcd)],
      backup: { to: ["./vault"], verify: false, keep: { last: 2 }, ...more },
    });
  configure();
  return {
    desk,
    etcd,
    put: (value: string) => etcd.etcdctl("put", "/a", value),
    latest: (code = 0) => desk.ends(code, "keys", "get", "--from", "latest", "/a"),
    numbers: () => desk.stored().map((name) => Number.parseInt(name, 10)),
    replaceMachine: () => renameSync(desk.at(".quorate"), desk.at("old")),
    trustOldKey: (more: object = {}) => configure({ trust: ["old/etcd/signing/key.pub"], ...more }),
    async backUpByRelease(...values: readonly string[]) {
      for (const value of values) {
        await etcd.etcdctl("put", "/a", value);
        await promisify(execFile)(process.execPath, [quickMain(release.folder), "backup"], {
          cwd: desk.folder,
          env: desk.env,
        });
      }
    },
    async empty() {
      const member = etcd.members[0]!;
      await member.kill();
      rmSync(member.dataDir, { recursive: true });
      member.start();
      await etcd.ready();
    },
  };
}

test("a new machine warns of the unknown key, numbers above its backups, and prunes them once it trusts it", async () => {
  const { desk, put, latest, numbers, replaceMachine, trustOldKey, backUpByRelease } = await site();
  await backUpByRelease("first", "second");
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
  const { desk, latest, replaceMachine, trustOldKey, backUpByRelease, empty } = await site();
  await backUpByRelease("precious");
  replaceMachine();
  await empty();
  expect(await desk.ends(3, "backup")).toContain("does not continue backup 0001-");
  expect(await latest(1)).toContain("E_BACKUP_SIGNATURE");
  trustOldKey();
  expect(await latest()).toContain("precious");
});

test("two series of a release are read in their true order, also by the archive", async () => {
  const { desk, latest, numbers, replaceMachine, trustOldKey, backUpByRelease } = await site();
  await backUpByRelease("first", "second", "third");
  replaceMachine();
  await backUpByRelease("newest");
  trustOldKey();
  expect(await latest()).toContain("newest");
  await desk.ends(0, "backup", "prune");
  expect(numbers()).toEqual([1, 3]);
  expect(await desk.ends(0, "archive", "--once")).toContain("backup 0001-");
  expect(await desk.ends(0, "backup")).toContain("Backup 0004-");
  expect(numbers()).toEqual([1, 4]);
});

test("a break between two series keeps both, and is reported until the operator accepts it", async () => {
  const { desk, put, latest, numbers, replaceMachine, trustOldKey, backUpByRelease, empty } = await site();
  for (let round = 0; round < 10; round += 1) await put("earlier");
  await backUpByRelease("first", "precious");
  const [, lastWithData = ""] = desk.stored();
  replaceMachine();
  await empty();
  await backUpByRelease("new", "new", "new");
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
  expect(desk.stored()).toContain(lastWithData);
});

test(
  "neither an undo nor the history of a key takes values from before the cluster was emptied",
  { tags: ["promise/undelete"] },
  async () => {
    const { desk, etcd, put, empty } = await site();
    await put("of the old life");
    await desk.ends(0, "archive", "--once");
    await etcd.etcdctl("del", "/a");
    await desk.ends(0, "archive", "--once", "--interval", "0.05");
    await empty();
    for (let round = 0; round < 5; round += 1) await etcd.etcdctl("put", "/b", "new");
    await etcd.etcdctl("compact", "--physical", "6");
    await desk.ends(0, "backup", "--accept-break");
    const undo = ["keys", "undelete", "--prefix", "/a", "--yes"];
    expect(await desk.ends(1, ...undo)).toContain("E_NO_DELETION");
    await put("of the new life");
    await desk.ends(0, "backup");
    expect(await desk.ends(0, "keys", "history", "/a")).not.toContain("deleted");
  },
);

test("such a break counts before the old key is trusted, and is accepted with the public key that shows it", async () => {
  const { desk, latest, replaceMachine, backUpByRelease, empty } = await site();
  await backUpByRelease("first", "precious");
  replaceMachine();
  await empty();
  await backUpByRelease("new");
  expect(await desk.ends(3, "backup")).toContain("does not continue backup 0002-");
  expect(await latest(1)).toMatch(/E_BACKUP_BREAK.*0002-.*not trusted without its --signing-key/);
  await desk.ends(0, "backup", "--accept-break", "--signing-key", "old/etcd/signing/key.pub");
  expect(await latest()).toContain("new");
});
