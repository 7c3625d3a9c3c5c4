/** A member loses its disk, and `quorate up` replaces it. */
import { join } from "node:path";
import { etcdFolder } from "../../test/support/etcd-binaries.ts";
import { BareCluster } from "../anchors/bare-cluster.ts";
import { replaceBare } from "../anchors/replacement.ts";
import { circumstances, folderInMemory, priorityLauncher } from "../apart.ts";
import type { Case } from "../cases.ts";
import { underLoad } from "../clients.ts";
import { fill } from "../fill.ts";
import { LocalCluster, version } from "../local-cluster.ts";
import { takeTurns, type Figure } from "../measure.ts";

/** Bytes: three empty databases, and three write-ahead logs of two files of 64 MB. */
const space = 1e9;

/** Without this flag, `up` takes the disk for one that is not mounted. */
const upWithoutData = ["up", "--yes", "--replace-data", "m3"];

export const replace: Case = {
  name: "replace",
  title: "a member that has lost its disk is replaced",
  needsLab: false,
  runs: 3,
  async measure(runs) {
    const cluster = await LocalCluster.of(3);
    const bare = await BareCluster.of(join(etcdFolder(version), "etcd"), 3);
    try {
      await cluster.quorate("up", "--yes");
      await bare.form();
      return [await empty(cluster, runs), ...(await effectOnClients(runs)), await large(cluster, bare, runs)];
    } finally {
      await bare.remove();
      await cluster.remove();
    }
  },
};

/** @returns milliseconds of the whole process */
async function replaceLast(cluster: LocalCluster): Promise<number> {
  await cluster.lose("m3");
  return (await cluster.quorate(...upWithoutData)).took;
}

async function empty(cluster: LocalCluster, runs: number): Promise<Figure> {
  const took: number[] = [];
  for (let run = 0; run < runs * 3; run += 1) took.push(await replaceLast(cluster));
  const what = "`quorate up` after a member of an empty cluster has lost its disk, whole process";
  return { name: "replace-empty", kind: "time", limit: 7_000, ours: took, anchor: [], what };
}

/** Measures the effect on clients, on a separate cluster. */
async function effectOnClients(runs: number): Promise<Figure[]> {
  const [disks, launcher] = [folderInMemory(space), priorityLauncher()];
  const cluster = await LocalCluster.of(3, disks);
  const gap = { ours: [] as number[], anchor: [] as number[] };
  const failed: number[] = [];
  try {
    await cluster.quorate("up", "--yes");
    for (let run = 0; run < runs * 3; run += 1) {
      await cluster.lose("m3");
      const verdict = await underLoad(cluster, () => cluster.quorate(...upWithoutData), { launcher });
      failed.push(verdict.failed);
      gap.ours.push(verdict.comparison?.change.longest ?? Number.NaN);
      gap.anchor.push(verdict.comparison?.control.longest ?? Number.NaN);
    }
  } finally {
    await cluster.remove();
  }
  return [
    {
      // It takes only a second or two, so both gaps depend on few writes. An election would be over ten times longer.
      ...{ name: "replace-gap", kind: "ratio", limit: 3, ...gap },
      what: `longest time without an acknowledged write during the replacement ÷ during an equally long time without a change; ${circumstances(disks, launcher)}`,
    },
    {
      ...{ name: "replace-failed", kind: "count", limit: 0, ours: failed, anchor: [] },
      what: "failed requests of clients that retry",
    },
  ];
}

async function large(cluster: LocalCluster, bare: BareCluster, runs: number): Promise<Figure> {
  const [url = "", bareUrl = ""] = [cluster.clientUrls[0], bare.members[0]?.client];
  await fill(url, await cluster.identity());
  await fill(bareUrl, bare.identity);
  const taken = await takeTurns(
    runs,
    () => replaceLast(cluster),
    () => replaceBare(bare),
  );
  const what =
    "the same with 494 MB of data ÷ (etcd's minimum of 5 s before a new member + exec of a new learner → voter that serves)";
  return { name: "replace", kind: "ratio", limit: 1.2, ...taken, what };
}
