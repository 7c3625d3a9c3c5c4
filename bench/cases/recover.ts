/** Two of three members lose their disks, and `quorate recover` continues from the third. */
import { join } from "node:path";
import { etcdFolder } from "../../test/support/etcd-binaries.js";
import { BareCluster } from "../anchors/bare-cluster.js";
import { recoverBare } from "../anchors/recovery.js";
import type { Case } from "../cases.js";
import { fill } from "../fill.js";
import { LocalCluster, version } from "../local-cluster.js";
import { takeTurns } from "../measure.js";

export const recover: Case = {
  name: "recover",
  title: "a cluster that has lost its quorum is recovered",
  needsLab: false,
  runs: 3,
  async measure(runs) {
    const [alone, whole]: [number[], number[]] = [[], []];
    // Each run has a new cluster: a recovery keeps a copy of the data, and changes the log that learners receive.
    const ours = async (): Promise<number> => {
      const cluster = await LocalCluster.of(3);
      try {
        await cluster.quorate("up", "--yes");
        await fill(cluster.clientUrls[0] ?? "", await cluster.identity());
        await cluster.quorate("health");
        await Promise.all([cluster.lose("m2"), cluster.lose("m3")]);
        const begun = Date.now();
        const { stdout, took } = await cluster.quorate("recover", "--yes", "--name", "bench", "--json");
        alone.push(startOf(stdout, "skip revisions") - begun);
        whole.push(took);
        return startOf(stdout, "compare the members") - startOf(stdout, "prepare the hosts");
      } finally {
        await cluster.discard();
      }
    };
    const rebuilt = await takeTurns(runs, ours, anchor);
    const told = { kind: "time", limit: Infinity, anchor: [] } as const;
    return [
      {
        name: "recover-one",
        ...told,
        ours: alone,
        what: "quorum lost → the survivor serves behind the fence, surveyed, copied and checked",
      },
      {
        name: "recover-clients",
        ...told,
        ours: whole,
        what: "quorum lost → three members serve clients, whole process",
      },
      {
        name: "recover",
        kind: "ratio",
        limit: 1.2,
        ...rebuilt,
        what: "cluster of one → three voters ÷ two learners that etcd adds, fills and promotes as soon as it can",
      },
    ];
  },
};

/** When the stage with this title began, in milliseconds since the epoch. */
function startOf(events: string, title: string): number {
  const line = events.split("\n").find((one) => one.includes('"stage-started"') && one.includes(title));
  if (line === undefined) throw new Error(`no stage "${title}" in ${events}`);
  return Date.parse((JSON.parse(line) as { at: string }).at);
}

async function anchor(): Promise<number> {
  const bare = await BareCluster.of(join(etcdFolder(version), "etcd"), 3);
  try {
    await bare.form();
    await fill(bare.members[0]?.client ?? "", bare.identity);
    return await recoverBare(bare);
  } finally {
    await bare.remove();
  }
}
