/** All hosts have lost their data, and an operator who is far away has the backup. */
import type { Case } from "../cases.ts";
import { figuresOf } from "../far/figures.ts";
import type { Crossing } from "../far/link.ts";
import {
  dataFolder,
  etcdutl,
  keyCount,
  onSite,
  removeSite,
  succeed,
  withoutInitialCheck,
  type Site,
} from "../far/site.ts";
import { takeTurns } from "../measure.ts";
import { latestSnapshotIn } from "./restore.ts";

export const farRestore: Case = {
  name: "far-restore",
  title: "three hosts that have lost all data are restored over a slow link",
  needsLab: true,
  followsRelease: true,
  runs: 5,
  cleanUp: removeSite,
  measure: (runs) =>
    onSite(async (site) => {
      await site.reset(site.lab.hosts);
      await succeed(site.near, "backup");
      await site.keepRecords();
      const script = stepsByHand(site, latestSnapshotIn(site.vault));
      const taken = await takeTurns(
        runs,
        () => afterLoss(site, () => site.startQuorate("restore", "--yes")),
        () => afterLoss(site, () => site.startScript(script)),
      );
      const what = `start of restore → first write, ${keyCount} keys ÷ \`scp -C\` and etcdutl on all hosts at once`;
      return figuresOf("far-restore", 1, what, taken);
    }),
};

async function afterLoss(site: Site, start: Parameters<Site["untilFirstWrite"]>[1]): Promise<Crossing> {
  await site.reset([]);
  return site.untilFirstWrite(site.lab.hosts, start);
}

function stepsByHand({ lab: { hosts } }: Site, snapshot: string): string {
  const cluster = hosts.map(({ name, address }) => `${name}=https://${address}:2380`).join(",");
  const jobs = hosts.map(({ name, address }) => {
    const member = `--name=${name} --initial-cluster=${cluster} --initial-advertise-peer-urls=https://${address}:2380`;
    const steps = [
      `${etcdutl} snapshot restore /var/tmp/snapshot.db ${member} --data-dir=${dataFolder}.restored`,
      `mv ${dataFolder}.restored/member ${dataFolder}`,
      `chown -R --reference=${dataFolder} ${dataFolder}`,
      withoutInitialCheck,
      "systemctl daemon-reload",
      "systemctl start etcd",
    ];
    const copy = `scp -C '${snapshot}' root@${address}:/var/tmp/snapshot.db`;
    return `{ ${copy} && ssh root@${address} '${steps.join(" && ")}'; } &`;
  });
  return [...jobs, 'for job in $(jobs -p); do wait "$job"; done'].join("\n");
}
