/** Backups of a cluster that has lost its data, and has the same IDs again. Each test goes on from the last. */
import { rmSync, writeFileSync } from "node:fs";
import { afterAll, expect, test } from "vitest";
import { memberNamed } from "../../src/cluster-file/spec.ts";
import { numberOf } from "../../src/data/backup/names.ts";
import { bootstrapPath } from "../../src/engine/observe/question.ts";
import { formingText } from "../../src/engine/plan/bootstrap.ts";
import { startBackupSite } from "../backup/site.ts";
import { until } from "../support/until.ts";
import type { BackupState } from "../../src/index.ts";

const site = await startBackupSite();
site.writeFile({ backup: { to: ["vault"], keep: { last: 2 } } });
afterAll(() => site.leave());

const put = (prefix: string, count: number): Promise<void> =>
  site.inWorld(async (_spec, _world, member) => {
    const { kv } = await member.keys();
    for (let index = 0; index < count; index += 1) await kv.put(`${prefix}/${index}`, "value");
    await member.compact((await member.status(10_000)).revision, 60_000);
  });

async function listed(): Promise<string[]> {
  const { stdout } = await site.quorate("backups", "--json");
  const { backups } = JSON.parse(stdout) as BackupState;
  return backups.map(({ name, keys, breaksFrom }) => `${numberOf(name)}: ${keys}${breaksFrom ? " break" : ""}`);
}

async function beginEmpty(): Promise<void> {
  await site.must("destroy", "--yes", "--name", "trial");
  await site.must("up", "--yes");
}

test(
  "backups of other data are marked and prune nothing, also when its revision is higher",
  { tags: ["promise/break"] },
  async () => {
    await put("good", 10);
    await site.must("backup");
    await beginEmpty();
    await site.prints(3, "its revision is 1, and was 11", "backup");
    await put("other", 30);
    await site.prints(3, "it has other writes up to revision 11", "backup");
    expect(await listed()).toEqual(["3: 30 break", "2: 0 break", "1: 10"]);
    await site.prints(3, "E_BACKUP_BREAK", "backups");
    expect((await site.quorate("status")).stdout).toContain("E_BACKUP_BREAK");
    await site.prints(1, "E_BACKUP_BREAK", "archive", "--once");
  },
);

test("a restore takes the last good backup, and retention goes on after it, also for another operator", async () => {
  await site.prints(0, "Restore backup 0001-", "restore", "--yes");
  await site.inWorld(async (spec) => rmSync(`${spec.stateDir}/formed.json`));
  for (let round = 0; round < 3; round += 1) await site.must("backup");
  expect(await listed()).toEqual(["6: 10", "5: 10", "3: 30 break", "2: 0 break", "1: 10"]);
  await site.must("backups");
});

test("an accepted break begins a new history, and the old ones go only on request", async () => {
  await beginEmpty();
  await site.must("backup", "--accept-break");
  await site.must("backup");
  expect(await listed()).toEqual(["8: 0", "7: 0", "6: 10", "3: 30 break", "2: 0 break", "1: 10"]);
  await site.must("backup", "prune", "--old-history");
  expect(await listed()).toEqual(["8: 0", "7: 0"]);
});

test("the only member is started by hand on an empty directory, with its old IDs: that is named", async () => {
  await put("lost", 3);
  await site.must("stop", "--yes");
  await site.inWorld(async (spec, world, member) => {
    const only = memberNamed(spec, "only");
    rmSync(`${only.paths.data}/member`, { recursive: true });
    writeFileSync(bootstrapPath(only), formingText(spec, only));
    await world.host(only.name).act([{ do: "start", unit: only.unit }]);
    await until(async () => (await member.proveQuorum(2_000).catch(() => undefined)) !== undefined);
  });
  await put("new", 30);
  await site.prints(3, "its directory is not the one that was marked", "status");
  await site.prints(1, "E_DATA_LOST", "up", "--yes");
  await site.must("up", "--yes", "--replace-data", "only");
  await site.must("status");
});
