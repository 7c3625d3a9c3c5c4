/** Restores a cluster from a proven backup in a folder: while it serves, and when its data is lost. */
import { appendFileSync, readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { must } from "../../test/lab/execute.ts";
import { etcdFolder } from "../../test/support/etcd-binaries.ts";
import { BareCluster } from "../anchors/bare-cluster.ts";
import type { Case } from "../cases.ts";
import { fillLikeKubernetes, keyCounts } from "../kubernetes-keys.ts";
import { LocalCluster, version } from "../local-cluster.ts";
import { takeTurns, type Figure } from "../measure.ts";
import { outageDuring, untilFirstWrite } from "../outage.ts";
import { untilIdle } from "../until-idle.ts";

export const backupIn = (folder: string): string => `backup: { to: [${join(folder, "vault")}], compress: none }\n`;

const anchor = "`etcdutl snapshot restore` three times in parallel, a start and the first write";

export const restore: Case = {
  name: "restore",
  title: "three members are restored from a backup",
  needsLab: false,
  followsRelease: true,
  runs: 5,
  async measure(runs) {
    const cluster = await LocalCluster.of(3);
    try {
      appendFileSync(cluster.file, backupIn(cluster.folder));
      await cluster.quorate("up", "--yes");
      const figures: Figure[] = [];
      for (const [index, count] of keyCounts.entries()) {
        await fillLikeKubernetes(cluster.clientUrls[0] ?? "", await cluster.identity(), count, keyCounts[index - 1]);
        await cluster.quorate("backup");
        figures.push(...(await whileServing(cluster, count, runs)));
      }
      figures.push(...(await whileDead(cluster, runs)));
      return figures;
    } finally {
      await cluster.discard();
    }
  },
};

export function latestSnapshotIn(vault: string): string {
  const stored = readdirSync(vault, { recursive: true, encoding: "utf8" });
  return join(vault, stored.toSorted().findLast((name) => name.endsWith(".db")) ?? "");
}

const latestSnapshot = ({ folder }: LocalCluster): string => latestSnapshotIn(join(folder, "vault"));

/** Each restore keeps the old data, which would fill the disk. */
function removeOldData({ folder, names }: LocalCluster): void {
  for (const home of names.map((name) => join(folder, ".quorate", "bench", "members", name)))
    for (const old of readdirSync(home).filter((name) => name.includes(".aside-")))
      rmSync(join(home, old), { recursive: true });
}

/** By hand, the members are down from the first command on. So one baseline serves the outage and the whole restore. */
async function whileServing(cluster: LocalCluster, count: number, runs: number): Promise<Figure[]> {
  const identity = await cluster.identity();
  const wholes: number[] = [];
  const restoreOnce = async (): Promise<void> => void wholes.push((await cluster.quorate("restore", "--yes")).took);
  const ours = async (): Promise<number> => {
    const outage = await outageDuring(cluster.clientUrls, identity, restoreOnce);
    // The baseline must not share the processors with the compaction that follows a restore.
    await untilIdle();
    removeOldData(cluster);
    return outage;
  };
  const taken = await takeTurns(runs, ours, () => byHand(latestSnapshot(cluster)));
  const isLargest = count === keyCounts.at(-1);
  const outage: Figure = {
    name: `restore-outage-${count}`,
    kind: "ratio",
    // With a small database, both sides mostly wait for an election.
    limit: count >= 500_000 ? 0.67 : 1.5,
    ...taken,
    what: `time without writes during \`quorate restore\` of ${count} keys ÷ ${anchor}`,
  };
  const what = `the whole process of the same restores ÷ the same baseline`;
  return isLargest ? [outage, { ...outage, name: "restore-local", limit: 1.8, ours: wholes, what }] : [outage];
}

async function whileDead(cluster: LocalCluster, runs: number): Promise<Figure[]> {
  const peaks: number[] = [];
  const identity = await cluster.identity();
  const ours = async (): Promise<number> => {
    await Promise.all(cluster.names.map((name) => cluster.lose(name)));
    const time = await untilFirstWrite(cluster.clientUrls, identity, () => cluster.measured(peaks, "restore", "--yes"));
    await untilIdle();
    return time;
  };
  const dead: Figure = {
    name: "restore-dead",
    kind: "ratio",
    limit: 1,
    ...(await takeTurns(runs, ours, () => byHand(latestSnapshot(cluster)))),
    what: `start of \`quorate restore\` → first write, when all members have lost their data ÷ ${anchor}`,
  };
  return [
    dead,
    { name: "restore-memory", kind: "count", limit: 256, ours: peaks, anchor: [], what: "peak memory in MB" },
  ];
}

async function byHand(snapshot: string): Promise<number> {
  const bare = await BareCluster.of(join(etcdFolder(version), "etcd"), 3);
  const initial = bare.members.map(({ name, peer }) => `${name}=${peer}`).join(",");
  const tool = [join(etcdFolder(version), "etcdutl"), "snapshot", "restore", snapshot, `--initial-cluster=${initial}`];
  const restoreAll = (): Promise<unknown> =>
    Promise.all(
      bare.members.map(async (member) => {
        await must([
          ...tool,
          `--name=${member.name}`,
          `--data-dir=${member.data}`,
          `--initial-advertise-peer-urls=${member.peer}`,
        ]);
        bare.exec(member);
      }),
    );
  const urls = bare.members.map(({ client }) => client);
  return untilFirstWrite(urls, bare.identity, restoreAll).finally(() => bare.remove());
}
