/** Changes a setting of a running cluster, and measures the duration and the effect on clients. */
import { join } from "node:path";
import { etcdFolder } from "../../test/support/etcd-binaries.ts";
import { BareCluster } from "../anchors/bare-cluster.ts";
import { rollBare } from "../anchors/rolling.ts";
import { circumstances, folderInMemory, priorityLauncher } from "../apart.ts";
import type { Case } from "../cases.ts";
import { termOf, underLoad } from "../clients.ts";
import { LocalCluster, version } from "../local-cluster.ts";
import { takeTurns, type Figure } from "../measure.ts";

interface Line {
  readonly at: string;
  readonly type: string;
  readonly step?: string;
  readonly title?: string;
}

/** Bytes: three small databases, and three write-ahead logs of two files of 64 MB. */
const space = 1e9;

/** A new value for each run, so that every `up` must restart every member. */
let value = 10_000;

/**
 * Changes one setting of all members.
 * @returns milliseconds of the whole process, and from the first stop of a member, or the transfer of leadership before
 *   it, until the last member serves
 */
async function change(cluster: LocalCluster): Promise<{ whole: number; rolling: number }> {
  cluster.write({ "snapshot-count": (value += 1) });
  const up = await cluster.quorate("up", "--yes", "--json");
  const lines = up.stdout
    .split("\n")
    .filter(Boolean)
    .map((line) => JSON.parse(line) as Line);
  const started = lines.filter((line) => line.type === "step-started" && /^(restart|transfer)/.test(line.title ?? ""));
  const steps = new Set(started.map((line) => line.step));
  const done = lines.filter((line) => line.type === "step-done" && steps.has(line.step));
  const restarts = started.filter((line) => line.title?.startsWith("restart")).length;
  if (restarts !== 3 || done.length !== started.length)
    throw new Error(`${restarts} restarts, ${started.length} steps, ${done.length} of them done\n${up.stdout}`);
  const times = (list: readonly Line[]): number[] => list.map((line) => Date.parse(line.at));
  return { whole: up.took, rolling: Math.max(...times(done)) - Math.min(...times(started)) };
}

export const rolling: Case = {
  name: "rolling",
  title: "a setting is changed on a running cluster, member after member",
  needsLab: false,
  runs: 5,
  async measure(runs) {
    const cluster = await LocalCluster.of(3);
    try {
      await cluster.quorate("up", "--yes");
      return [...(await duration(cluster, runs)), ...(await effectOnClients(runs))];
    } finally {
      await cluster.remove();
    }
  },
};

async function duration(cluster: LocalCluster, runs: number): Promise<Figure[]> {
  const bare = await BareCluster.of(join(etcdFolder(version), "etcd"), 3);
  const whole: number[] = [];
  try {
    await bare.form();
    const ours = async (): Promise<number> => {
      const changed = await change(cluster);
      whole.push(changed.whole);
      return changed.rolling;
    };
    const taken = await takeTurns(runs * 3, ours, () => rollBare(bare));
    const anchor = "SIGTERM → exit and exec → linearizable read of the same processes, summed";
    return [
      { name: "rolling", kind: "ratio", limit: 1.3, ...taken, what: `first stop → last member serves ÷ ${anchor}` },
      {
        ...{ name: "rolling-up", kind: "difference", limit: 1_200, ours: whole, anchor: taken.anchor },
        what: `\`quorate up\` that changes a setting of three members, whole process − ${anchor}`,
      },
    ];
  } finally {
    await bare.remove();
  }
}

/** Measures the effect on clients, on a separate cluster. */
async function effectOnClients(runs: number): Promise<Figure[]> {
  const [disks, launcher] = [folderInMemory(space), priorityLauncher()];
  const cluster = await LocalCluster.of(3, disks);
  const gap = { ours: [] as number[], anchor: [] as number[] };
  const all = { ours: [] as number[], anchor: [] as number[] };
  const failed: number[] = [];
  const terms: number[] = [];
  try {
    await cluster.quorate("up", "--yes");
    for (let run = 0; run < runs; run += 1) {
      const before = await termOf(cluster);
      const verdict = await underLoad(cluster, () => change(cluster), { launcher });
      terms.push((await termOf(cluster)) - before);
      failed.push(verdict.failed);
      if (verdict.comparison === undefined) throw new Error("there was no control interval");
      gap.ours.push(verdict.comparison.change.writer);
      gap.anchor.push(verdict.comparison.control.writer);
      all.ours.push(verdict.comparison.change.longest);
      all.anchor.push(verdict.comparison.control.longest);
    }
  } finally {
    await cluster.remove();
  }
  const during = `during the change ÷ during an equally long time without a change; ${circumstances(disks, launcher)}`;
  return [
    {
      name: "rolling-gap",
      kind: "ratio",
      limit: 1.5,
      ...all,
      what: `longest time without an acknowledged write ${during}`,
    },
    { name: "rolling-wait", kind: "ratio", limit: 1.5, ...gap, what: "the same for the client that waits longest" },
    { ...count("rolling-failed", failed), limit: 0, what: "failed requests of clients that retry" },
    { ...count("rolling-terms", terms), limit: 1, what: "new raft terms of a change: leadership is transferred once" },
  ];
}

const count = (name: string, ours: readonly number[]): Pick<Figure, "name" | "kind" | "ours" | "anchor"> => ({
  ...{ name, kind: "count", ours, anchor: [] },
});
