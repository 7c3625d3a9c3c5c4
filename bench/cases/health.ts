/**
 * Checks health with quorate's command and with its library. The anchors are `etcdctl endpoint health` and the fastest
 * possible read.
 */
import { join } from "node:path";
import { openWorld, loadSpec } from "../../src/index.ts";
import { execute } from "../../test/lab/execute.ts";
import { project } from "../../test/lab/folders.ts";
import { etcdFolder } from "../../test/support/etcd-binaries.ts";
import { openSession, readOn } from "../anchors/raw-read.ts";
import { quorate } from "../as-installed.ts";
import type { Case } from "../cases.ts";
import { environmentIn, LocalCluster, version } from "../local-cluster.ts";
import { median, takeTurns, type Figure } from "../measure.ts";
import { main } from "../measured-build.ts";
import { options } from "../options.ts";

/** The largest `took = ` in an output, in milliseconds. */
function slowestTook(output: string): number {
  const units: Readonly<Record<string, number>> = { µs: 0.001, ms: 1, s: 1000 };
  const took = [...output.matchAll(/took = ([\d.]+)(µs|ms|s)\b/g)].map(
    (found) => Number(found[1]) * (units[found[2] ?? ""] ?? Number.NaN),
  );
  if (took.length !== 3) throw new Error(`expected three lines with "took":\n${output}`);
  return Math.max(...took);
}

export const health: Case = {
  name: "health",
  title: "a health check of three members",
  needsLab: false,
  followsRelease: true,
  runs: 101,
  async measure(runs) {
    const cluster = await LocalCluster.of(3);
    try {
      await cluster.quorate("up", "--yes");
      const figures = [...(await commands(cluster, runs)), await processorTime(cluster, runs)];
      // The library is that of this checkout.
      return options.release === undefined ? [...figures, await library(cluster, runs * 5)] : figures;
    } finally {
      await cluster.remove();
    }
  },
};

async function commands(cluster: LocalCluster, runs: number): Promise<Figure[]> {
  // Exported only once, so that only the two compared commands run alternately.
  const env = environmentIn((await cluster.quorate("export", "etcdctl")).stdout);
  const etcdctl = join(etcdFolder(version), "etcdctl");
  const printed = { ours: [] as number[], anchor: [] as number[] };
  const ours = async (): Promise<number> => {
    const ended = await quorate(cluster.folder, "health");
    printed.ours.push(slowestTook(ended.stdout));
    return ended.took;
  };
  const anchor = async (): Promise<number> => {
    const ended = await execute([etcdctl, "endpoint", "health"], { env });
    if (ended.code !== 0) throw new Error(`etcdctl ended with ${ended.code}\n${ended.stdout}${ended.stderr}`);
    printed.anchor.push(slowestTook(`${ended.stdout}${ended.stderr}`));
    return ended.took;
  };
  const taken = await takeTurns(runs, ours, anchor);
  return [
    {
      name: "health-cli",
      kind: "ratio",
      limit: Infinity,
      ...taken,
      what: "`quorate health` ÷ `etcdctl endpoint health` with three endpoints, whole processes",
    },
    {
      name: "health-took",
      kind: "ratio",
      limit: 2,
      ...printed,
      what: "the slowest `took` that `quorate health` prints ÷ the slowest that etcdctl prints",
    },
  ];
}

async function processorTime(cluster: LocalCluster, runs: number): Promise<Figure> {
  const variables = environmentIn((await cluster.quorate("export", "etcdctl")).stdout);
  const script = join(project, "bench", "anchors", "health.mjs");
  const taken = await takeTurns(
    runs,
    () => processorMs([main, "health"], cluster.folder, {}),
    () => processorMs([script], cluster.folder, variables),
  );
  const what = "processor time of `quorate health` ÷ that of a minimal script in Node with the same requests";
  return { name: "health-cpu", kind: "ratio", limit: 2.1, ...taken, what };
}

/** Runs Node. @returns its time in user and kernel mode, with that of its children */
async function processorMs(
  args: readonly string[],
  cwd: string,
  env: Readonly<Record<string, string>>,
): Promise<number> {
  const timing = ["bash", "-c", 'TIMEFORMAT="%3U %3S"; time "$@"', "bash"];
  const { code, stdout, stderr } = await execute([...timing, process.execPath, ...args], { cwd, env });
  // Seconds with three decimals are milliseconds without the separator, which depends on the locale.
  const [, user, kernel] = /(\d+) (\d+)\n$/.exec(stderr.replaceAll(/[.,]/g, "")) ?? [];
  if (code !== 0 || user === undefined) throw new Error(`${args.join(" ")} ended with ${code}\n${stdout}${stderr}`);
  return Number(user) + Number(kernel);
}

/** Each sample is the median of several reads, because the scheduler affects a single short read too much. */
async function library(cluster: LocalCluster, runs: number): Promise<Figure> {
  const world = await openWorld(await loadSpec(cluster.file));
  const identity = await world.authority.client();
  if (identity === undefined) throw new Error("the cluster has no client identity");
  const sessions = await Promise.all(cluster.clientUrls.map((url) => openSession(url, identity)));
  const slowest = async (read: () => Promise<number[]>): Promise<number> => {
    const times: number[] = [];
    for (let sample = 0; sample < 5; sample += 1) times.push(Math.max(...(await read())));
    return median(times);
  };
  const deadline = 5_000;
  const ours = (): Promise<number> =>
    slowest(() =>
      Promise.all(
        cluster.clientUrls.map(async (url) => (await world.cluster.member(url).proveQuorum(deadline)).tookMilliseconds),
      ),
    );
  const anchor = (): Promise<number> =>
    slowest(() => Promise.all(sessions.map((session) => readOn(session, deadline))));
  try {
    for (let warmUp = 0; warmUp < 20; warmUp += 1) await Promise.all([ours(), anchor()]);
    const taken = await takeTurns(runs, ours, anchor);
    return {
      name: "health-lib",
      kind: "ratio",
      limit: 1.2,
      ...taken,
      what: "health check of three members by the library, connections open ÷ the slowest raw linearizable read",
    };
  } finally {
    for (const session of sessions) session.close();
    await world.close();
  }
}
