/** Two of three members lose their disks, and `quorate recover` continues from the third. */
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { etcdFolder } from "../../test/support/etcd-binaries.js";
import { BareCluster } from "../anchors/bare-cluster.js";
import type { Identity } from "../anchors/raw-read.js";
import { forceNewCluster, leaderNoticedMs, rejoinBare } from "../anchors/recovery.js";
import type { Case } from "../cases.js";
import { fillLikeKubernetes, keyCounts } from "../kubernetes-keys.js";
import { LocalCluster, version } from "../local-cluster.js";
import { takeTurns, type Figure } from "../measure.js";
import { untilFirstWrite } from "../outage.js";
import { openClient } from "../../test/etcd-client/client.js";

type Filler = (url: string, identity: Identity) => Promise<unknown>;

const command = ["recover", "--yes", "--name", "bench", "--json"];
/** With fewer keys, the start of Node and the elections take most of the time. */
const judgedFrom = 500_000;

export const recover: Case = {
  name: "recover",
  title: "a cluster that has lost its quorum is recovered",
  needsLab: false,
  runs: 5,
  async measure(runs) {
    const figures: Figure[] = [];
    for (const count of keyCounts) figures.push(...(await recoveries(runs, count)));
    return figures;
  },
};

async function recoveries(runs: number, count: number): Promise<Figure[]> {
  const filler: Filler = (url, identity) => fillLikeKubernetes(url, identity, count);
  const isJudged = count >= judgedFrom;
  const peaks: number[] = [];
  const joins: Record<"ours" | "anchor", number[]> = { ours: [], anchor: [] };
  const untilWrite = async (cluster: LocalCluster): Promise<number> =>
    untilFirstWrite(cluster.clientUrls.slice(0, 1), await cluster.identity(), async () => {
      const { stdout } = await cluster.measured(peaks, ...command);
      joins.ours.push(startOf(stdout, "compare the members") - startOf(stdout, "check the cluster of one"));
    });
  async function byHand(bare: BareCluster): Promise<number> {
    const time = await forceNewCluster(bare);
    if (isJudged) joins.anchor.push(await rejoinBare(bare));
    return time;
  }
  const ours = (): Promise<number> => afterLoss(filler, untilWrite);
  const idle: Figure = {
    name: `recover-write-${count / 1_000}k`,
    kind: "ratio",
    limit: isJudged ? 1.3 : Infinity,
    ...(await takeTurns(runs, ours, () => onBare(filler, byHand))),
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
  const times: number[] = [];
  while (times.length < runs) times.push(await afterLoss(filler, untilWrite, crashWhileBusy));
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

/** As `endpoint health` does. That puts an entry into the WAL which the database does not record. */
async function askForAlarms(cluster: LocalCluster): Promise<void> {
  const identity = await cluster.identity();
  const client = openClient(cluster.clientUrls[0] ?? "", { tls: async () => identity, deadline: 60_000 });
  await client.maintenance.alarms().finally(() => client.close());
}

/** Each run has a new cluster, since a recovery changes what learners receive. Two members are filled sooner. */
async function afterLoss(
  filler: Filler,
  measure: (cluster: LocalCluster) => Promise<number>,
  beforeLoss?: (cluster: LocalCluster) => Promise<void>,
): Promise<number> {
  const cluster = await LocalCluster.of(3);
  try {
    await cluster.quorate("up", "--yes");
    await cluster.lose("m3");
    await filler(cluster.clientUrls[0] ?? "", await cluster.identity());
    await askForAlarms(cluster);
    await beforeLoss?.(cluster);
    await cluster.lose("m2");
    await pause(leaderNoticedMs);
    return await measure(cluster);
  } finally {
    await cluster.discard();
  }
}

async function onBare(filler: Filler, measure: (cluster: BareCluster) => Promise<number>): Promise<number> {
  const bare = await BareCluster.of(join(etcdFolder(version), "etcd"), 3);
  try {
    await bare.form();
    await Promise.all(bare.members.slice(2).map((member) => bare.exit(member, "SIGKILL")));
    await filler(bare.members[0]?.client ?? "", bare.identity);
    return await measure(bare);
  } finally {
    await bare.remove();
  }
}

/** When the last stage with this title began, in milliseconds since the epoch. */
function startOf(events: string, title: string): number {
  const line = events.split("\n").findLast((one) => one.includes('"stage-started"') && one.includes(title));
  if (line === undefined) throw new Error(`no stage "${title}" in ${events}`);
  return Date.parse((JSON.parse(line) as { at: string }).at);
}
