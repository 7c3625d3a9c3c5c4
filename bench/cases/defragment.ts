/** Defragments all members, and measures the effect on clients. */
import { circumstances, folderInMemory, priorityLauncher } from "../apart.ts";
import type { Case } from "../cases.ts";
import { termOf, underLoad } from "../clients.ts";
import { fill } from "../fill.ts";
import { LocalCluster } from "../local-cluster.ts";
import type { Figure } from "../measure.ts";

/** Bytes: three databases and write-ahead logs of half a gigabyte each, and a copy of one database. */
const space = 5e9;

export const defragment: Case = {
  name: "defragment",
  title: "all members of a cluster with 494 MB are defragmented",
  needsLab: false,
  runs: 5,
  async measure(runs) {
    const [disks, launcher] = [folderInMemory(space), priorityLauncher()];
    const cluster = await LocalCluster.of(3, disks);
    const gap = { ours: [] as number[], anchor: [] as number[] };
    const [waits, failed, terms]: [number[], number[], number[]] = [[], [], []];
    try {
      await cluster.quorate("up", "--yes");
      await fill(cluster.clientUrls[0] ?? "", await cluster.identity());
      for (let run = 0; run < runs; run += 1) {
        const before = await termOf(cluster);
        // A member is unavailable while it is defragmented. Each client uses one member, so only some are affected.
        const act = (): Promise<unknown> => cluster.quorate("defrag", "--force", "--yes");
        const verdict = await underLoad(cluster, act, { spread: "home", launcher });
        const { comparison } = verdict;
        if (comparison === undefined) throw new Error("there was no control interval");
        gap.ours.push(comparison.change.longest);
        gap.anchor.push(comparison.control.longest);
        waits.push(comparison.change.writer);
        failed.push(verdict.failed);
        terms.push((await termOf(cluster)) - before);
      }
    } finally {
      await cluster.remove();
    }
    const plain = { anchor: [] };
    return [
      {
        ...{ name: "defragment-gap", kind: "ratio", limit: 1.5, ...gap },
        what: `longest time without an acknowledged write while all members are defragmented ÷ during an equally long time without a change; ${circumstances(disks, launcher)}`,
      },
      {
        ...{ name: "defragment-wait", kind: "time", limit: 1_000, ours: waits, ...plain },
        what: "longest wait of a client whose requests go to the member that is being defragmented, with attempts of 300 ms",
      },
      {
        ...{ name: "defragment-failed", kind: "count", limit: 0, ours: failed, ...plain },
        what: "failed requests of clients that retry",
      },
      {
        ...{ name: "defragment-terms", kind: "count", limit: 1, ours: terms, ...plain },
        what: "new raft terms: leadership is transferred once",
      },
    ] satisfies Figure[];
  },
};
