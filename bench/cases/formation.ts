/**
 * Forms a cluster on this machine. The anchor is a minimal program that starts the same processes in the best known
 * order.
 */
import { join } from "node:path";
import { etcdFolder } from "../../test/support/etcd-binaries.ts";
import { formBare } from "../anchors/formation.ts";
import type { Case } from "../cases.ts";
import { LocalCluster, version, warmCache } from "../local-cluster.ts";
import { takeTurns, type Figure } from "../measure.ts";

interface Line {
  readonly at: string;
  readonly type: string;
  readonly title?: string;
}

/**
 * Runs `quorate up` once.
 * @returns milliseconds of the whole process, and from the start of the first etcd until the last member serves
 */
async function form(size: number): Promise<{ whole: number; forming: number }> {
  const cluster = await LocalCluster.of(size);
  try {
    const up = await cluster.quorate("up", "--yes", "--json");
    const lines = up.stdout
      .split("\n")
      .filter(Boolean)
      .map((line) => JSON.parse(line) as Line);
    const times = (title: RegExp): number[] =>
      lines
        .filter((line) => line.type === "step-started" && title.test(line.title ?? ""))
        .map((line) => Date.parse(line.at));
    const starts = times(/^start etcd/);
    // quorate writes the member marker as soon as the member has answered a linearizable read.
    const markers = times(/^record that the member has joined/);
    if (starts.length !== size || markers.length !== size)
      throw new Error(`${size} members, ${starts.length} starts, ${markers.length} member markers`);
    return { whole: up.took, forming: Math.max(...markers) - Math.min(...starts) };
  } finally {
    await cluster.discard();
  }
}

export const formation: Case = {
  name: "formation",
  title: "a cluster on this machine, from the first exec to a linearizable read answered by every member",
  needsLab: false,
  // The start of the election varies by hundreds of milliseconds, so the median of 41 runs varies by a tenth.
  runs: 101,
  async measure(runs) {
    await warmCache();
    const etcd = join(etcdFolder(version), "etcd");
    const figures: Figure[] = [];
    for (const size of [3, 5]) {
      const whole: number[] = [];
      const ours = async (): Promise<number> => {
        const formed = await form(size);
        whole.push(formed.whole);
        return formed.forming;
      };
      const taken = await takeTurns(runs, ours, () => formBare(etcd, size));
      const what = `${size} members, first exec → every member has answered a linearizable read ÷ the same processes, started by a minimal program in the best known order`;
      figures.push({ name: `formation-${size}`, kind: "ratio", limit: 1.1, ...taken, what });
      const fromEmpty = "`quorate up` from an empty folder, whole process − the time of the same program";
      if (size === 3)
        figures.push({
          name: "local-up",
          kind: "difference",
          limit: 1_500,
          ours: whole,
          anchor: taken.anchor,
          what: fromEmpty,
        });
    }
    return figures;
  },
};
