/** An operator who is far away takes a backup into a folder of their own machine. */
import { rmSync } from "node:fs";
import { join } from "node:path";
import type { Case } from "../cases.ts";
import { figuresOf } from "../far/figures.ts";
import type { Crossing } from "../far/link.ts";
import { keyCount, onSite, removeSite, succeed, type Site } from "../far/site.ts";
import { flushDiskOf } from "../kept-folder.ts";
import { takeTurns, type Turns } from "../measure.ts";

export const farBackup: Case = {
  name: "far-backup",
  title: "a backup is taken over a slow link",
  needsLab: true,
  followsRelease: true,
  runs: 5,
  cleanUp: removeSite,
  measure: (runs) =>
    onSite(async (site) => {
      await site.reset(site.lab.hosts);
      const what = `\`quorate backup --no-verify\`, plain ÷ \`etcdctl snapshot save\`, ${keyCount} keys`;
      const unlimited = "the same with the delay, but without a limit on the rate";
      return [
        ...figuresOf("far-backup", 1.1, what, await backups(site, runs)),
        ...figuresOf("far-backup-wide", 1.1, unlimited, await backups(site, runs, Infinity)),
      ];
    }),
};

function backups(site: Site, runs: number, bitsPerSecond?: number): Promise<Turns<Crossing>> {
  const saved = join(site.lab.folder, "saved.db");
  async function measure(backUp: () => Promise<number>): Promise<Crossing> {
    await flushDiskOf(site.lab.folder);
    const crossing = await site.link.measure(backUp, bitsPerSecond);
    for (const path of [saved, site.vault]) rmSync(path, { recursive: true, force: true });
    return crossing;
  }
  return takeTurns(
    runs,
    () => measure(async () => (await succeed(site.far, "backup", "--no-verify")).took),
    () => measure(() => site.etcdctl(site.lab.host("etcd-host0"), "snapshot", "save", saved)),
  );
}
