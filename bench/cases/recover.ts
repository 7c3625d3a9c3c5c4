/** Two of three members lose their disks, and `quorate recover` continues from the third. */
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { etcdFolder } from "../../test/support/etcd-binaries.ts";
import { BareCluster } from "../anchors/bare-cluster.ts";
import { untilServing } from "../anchors/raw-read.ts";
import { forceNewCluster, leaderNoticedMs, rejoinBare } from "../anchors/recovery.ts";
import { askForAlarms } from "../ask-for-alarms.ts";
import type { Case } from "../cases.ts";
import { flushDiskOf, keepFolder, removeKeptFolder, resetFolder } from "../kept-folder.ts";
import { fillLikeKubernetes, keyCounts } from "../kubernetes-keys.ts";
import { LocalCluster, version } from "../local-cluster.ts";
import { repeat, takeTurns, type Figure } from "../measure.ts";
import { untilFirstWrite } from "../outage.ts";
import { openClient } from "../../test/etcd-client/client.ts";

/** Two clusters with the same number of keys. Their members are stopped, and their folders are kept. */
interface Filled {
  readonly local: LocalCluster;
  readonly bare: BareCluster;
}

const command = ["recover", "--yes", "--name", "bench", "--json"];
/** With fewer keys, the start of Node and the elections take most of the time. */
const judgedFrom = 500_000;

export const recover: Case = {
  name: "recover",
  title: "a cluster that has lost its quorum is recovered",
  needsLab: false,
  followsRelease: true,
  runs: 5,
  async measure(runs) {
    const figures: Figure[] = [];
    for (const count of keyCounts)
      figures.push(...(await withFilled(count, (filled) => recoveries(filled, runs, count))));
    return figures;
  },
};

async function recoveries({ local, bare }: Filled, runs: number, count: number): Promise<Figure[]> {
  const isJudged = count >= judgedFrom;
  const peaks: number[] = [];
  const joins: Record<"ours" | "anchor", number[]> = { ours: [], anchor: [] };
  const untilWrite = async (cluster: LocalCluster): Promise<number> =>
    untilFirstWrite(cluster.clientUrls.slice(0, 1), await cluster.identity(), async () => {
      const { stdout } = await cluster.measured(peaks, ...command);
      joins.ours.push(startOf(stdout, "compare the members") - startOf(stdout, "check the cluster of one"));
    });
  async function byHand(): Promise<number> {
    await resetBare(bare);
    const time = await forceNewCluster(bare);
    if (isJudged) joins.anchor.push(await rejoinBare(bare));
    await bare.killAll();
    return time;
  }
  const ours = (): Promise<number> => afterLoss(local, untilWrite);
  const idle: Figure = {
    name: `recover-write-${count / 1_000}k`,
    kind: "ratio",
    limit: isJudged ? 1 : Infinity,
    ...(await takeTurns(runs, ours, byHand)),
    what: `start of recover → first write, ${count} keys ÷ copy of the data folder, --force-new-cluster, first write`,
  };
  if (!isJudged) return [idle];
  const rejoining: Figure = {
    name: "recover",
    kind: "ratio",
    limit: 1.2,
    ...structuredClone(joins),
    what: "cluster of one → three voters ÷ two learners that etcd adds, fills and promotes as soon as it can",
  };
  const times = await repeat(runs, () => afterLoss(local, untilWrite, crashWhileBusy));
  const what = "the same for a survivor that crashed during writes, so that its WAL is replayed ÷ the same baseline";
  return [
    idle,
    { ...idle, name: "recover-write-busy", limit: Infinity, ours: times, what },
    rejoining,
    { name: "recover-memory", kind: "count", limit: 256, ours: peaks, anchor: [], what: "peak memory in MB" },
  ];
}

async function crashWhileBusy(cluster: LocalCluster): Promise<void> {
  const identity = await cluster.identity();
  const client = openClient(cluster.clientUrls[0] ?? "", { tls: async () => identity });
  // etcd commits its database every 100 ms, so the last of these are only in the WAL.
  for (let write = 0; write < 500; write += 1) await client.kv.put("bench/busy", `${write}`);
  await cluster.kill("m1");
  await client.close();
}

/** Each run begins with the kept folder, since a recovery changes what learners receive. */
async function afterLoss(
  cluster: LocalCluster,
  measure: (cluster: LocalCluster) => Promise<number>,
  beforeLoss?: (cluster: LocalCluster) => Promise<void>,
): Promise<number> {
  await resetFolder(cluster.folder);
  await Promise.all(["m1", "m2"].map((member) => cluster.start(member)));
  const identity = await cluster.identity();
  await Promise.all(cluster.clientUrls.slice(0, 2).map((url) => untilServing(url, identity)));
  await askForAlarms(cluster.clientUrls[0] ?? "", identity);
  await beforeLoss?.(cluster);
  await cluster.lose("m2");
  await Promise.all([pause(leaderNoticedMs), flushDiskOf(cluster.folder)]);
  return measure(cluster).finally(() => cluster.killAll());
}

async function resetBare(bare: BareCluster): Promise<void> {
  await resetFolder(bare.folder);
  const filled = bare.members.slice(0, 2);
  for (const member of filled) bare.exec(member);
  await Promise.all(filled.map((member) => bare.serving(member)));
}

/** The third member of each cluster is lost first, since two members are filled sooner. */
async function withFilled<T>(count: number, act: (filled: Filled) => Promise<T>): Promise<T> {
  const local = await LocalCluster.of(3);
  const bare = await BareCluster.of(join(etcdFolder(version), "etcd"), 3);
  try {
    await local.quorate("up", "--yes");
    await local.lose("m3");
    await fillLikeKubernetes(local.clientUrls[0] ?? "", await local.identity(), count);
    await local.killAll();
    await bare.form();
    await Promise.all(bare.members.slice(2).map((member) => bare.exit(member, "SIGKILL")));
    await fillLikeKubernetes(bare.members[0]?.client ?? "", bare.identity, count);
    await bare.killAll();
    for (const { folder } of [local, bare]) await keepFolder(folder);
    return await act({ local, bare });
  } finally {
    await Promise.all([local.discard(), bare.remove()]);
    for (const { folder } of [local, bare]) removeKeptFolder(folder);
  }
}

/** When the last stage with this title began, in milliseconds since the epoch. */
function startOf(events: string, title: string): number {
  const line = events.split("\n").findLast((one) => one.includes('"stage-started"') && one.includes(title));
  if (line === undefined) throw new Error(`no stage "${title}" in ${events}`);
  return Date.parse((JSON.parse(line) as { at: string }).at);
}
