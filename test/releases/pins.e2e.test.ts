/** What the manual says of pins and the last release that does not know them. */
import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, expect, it } from "vitest";
import { changePin } from "../../src/jobs/backup/pin-backup.ts";
import { putBackup, storeWith } from "../backup/stores.ts";
import { quickMain } from "./bundle-release.ts";
import { ofRelease } from "./each-release.ts";
import { buildReleases, releasedCommits } from "./releases.ts";

ofRelease("5bd26f2", (release) => {
  beforeAll(() => buildReleases(releasedCommits.filter((commit) => commit.startsWith(release.name))));

  it("a pinned backup is listed without a problem, and pruned like any other", async () => {
    const { world, store, vault, folder } = await storeWith();
    const file = { name: "trial", hosts: "local", members: { a: {}, b: {}, c: {} }, backup: { keep: { last: 1 } } };
    writeFileSync(join(folder, "cluster.yaml"), JSON.stringify(file));
    const released = (...args: string[]) =>
      execFileSync(process.execPath, [quickMain(release.folder), ...args], { cwd: folder, encoding: "utf8" });
    const pinned = await putBackup(store, 1);
    await putBackup(store, 2);
    await changePin(world, pinned, { label: "old" });
    expect(released("backups")).toContain(pinned);
    released("backup", "prune");
    expect(await vault.list(`backups/${pinned}/`)).toEqual([]);
  });
});
