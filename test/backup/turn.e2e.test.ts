/** Several writers find at once that a backup is needed. */
import { afterAll, expect, onTestFinished, test } from "vitest";
import { open } from "../../src/index.ts";
import { inBackupTurn } from "../../src/jobs/backup/backup-turn.ts";
import { openWorld } from "../../src/world/open.ts";
import { eventually, startMonitor } from "../monitor/started.ts";
import { backupsOf, startBackupSite } from "./site.ts";

const site = await startBackupSite();
afterAll(() => site.leave());

test("two timers and the archive take one regular backup between them", async () => {
  site.writeFile({ backup: { to: ["shared"], every: "1d" } });
  await Promise.all([site.must("archive", "--once"), site.must("backup", "--if-due"), site.must("backup", "--if-due")]);
  expect((await backupsOf(site)).backups.map(({ extra }) => extra)).toEqual([undefined]);
});

test("serve takes no backup beside a writer that has the turn", async () => {
  site.writeFile({ backup: { to: ["served"], every: "1d", archive: true } });
  const monitor = await inBackupTurn({ records: site.at(".quorate/trial/backup-notes") }, undefined, async () => {
    const started = await startMonitor(site.at("."), openWorld);
    onTestFinished(() => started.close());
    await eventually(() => started.state().runs.length).toBeGreaterThan(0);
    await (await open(site.at("cluster.yaml"))).backup({ scheduled: true });
    return started;
  });
  await eventually(() => monitor.state().schedules.find(({ job }) => job === "backup")?.last?.ok).toBe(true);
  expect((await backupsOf(site)).backups).toHaveLength(1);
});
