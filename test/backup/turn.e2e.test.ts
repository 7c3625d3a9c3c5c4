/** Several writers find at once that a backup is needed. */
import { afterAll, expect, test } from "vitest";
import { BackupSite } from "./site.js";

const site = await BackupSite.start();
afterAll(() => site.remove());

test("two timers and the archive take one regular backup between them", async () => {
  site.configure({ to: ["shared"], every: "1d" });
  await Promise.all([site.must("archive", "--once"), site.must("backup", "--if-due"), site.must("backup", "--if-due")]);
  expect((await site.list()).backups.map(({ extra }) => extra)).toEqual([undefined]);
});
