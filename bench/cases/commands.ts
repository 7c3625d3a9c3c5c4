/** Every command on clusters of several shapes, ranked by the time that it takes beyond its baseline. */
import { appendFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { quote } from "../../src/adapters/host/quote.ts";
import type * as Library from "../../src/index.ts";
import { op, openClient } from "../../test/etcd-client/client.ts";
import { project } from "../../test/lab/folders.ts";
import { etcdFolder } from "../../test/support/etcd-binaries.ts";
import type { Case } from "../cases.ts";
import { putAll, shapes, type Shape } from "../commands/shapes.ts";
import { tasks, type Task } from "../commands/tasks.ts";
import { cache, environmentIn, LocalCluster, version } from "../local-cluster.ts";
import { median, timed, type Figure } from "../measure.ts";
import { withPage } from "../page-client.ts";
import { cpuMsOf, quorateCommand, usageOf } from "../usage.ts";

/** One run of one task, through one interface. */
interface Timing {
  readonly name: string;
  readonly ms: number;
  readonly anchorMs: number;
  readonly what: string;
}

/** QUORATE_BENCH_TASKS chooses tasks by the beginnings of their words, such as `backup,keys ls`. */
const beginnings = (process.env["QUORATE_BENCH_TASKS"] ?? "").split(",");

export const commands: readonly Case[] = shapes.map((shape) => ({
  name: `commands-${shape.name}`,
  title: `every command, on ${shape.title}`,
  needsLab: false,
  runs: 1,
  async measure(runs) {
    const timings: Timing[] = [];
    for (let run = 0; run < runs; run += 1) timings.push(...(await timeAll(shape)));
    const figures = [...Map.groupBy(timings, ({ name }) => name)].map(([name, all]): Figure => ({
      name: `${shape.name}: ${name}`,
      kind: "difference",
      limit: Infinity,
      ours: all.map(({ ms }) => ms),
      anchor: all.map(({ anchorMs }) => anchorMs),
      what: all[0]?.what ?? "",
    }));
    const inVain = ({ ours, anchor }: Figure): number => median(ours) - median(anchor);
    return figures.sort((one, other) => inVain(other) - inVain(one));
  },
}));

async function timeAll(shape: Shape): Promise<Timing[]> {
  const cluster = await LocalCluster.of(shape.members);
  try {
    await build(cluster, shape);
    const exported = environmentIn((await cluster.quorate("export", "etcdctl")).stdout);
    const chosen = tasks
      .filter(({ ignoresData }) => shape.takesAll === true || ignoresData !== true)
      .filter(({ words }) => beginnings.some((beginning) => words.startsWith(beginning)));
    const timings: Timing[] = [];
    for (const task of chosen) timings.push(...(await timeTask(task, { cluster, shape, exported })));
    return timings;
  } finally {
    await cluster.discard();
  }
}

async function build(cluster: LocalCluster, shape: Shape): Promise<void> {
  appendFileSync(
    cluster.file,
    `backup: { to: [saved] }\n${shape.hasAuth === true ? "auth: { accept-weak-roles: true }\n" : ""}`,
  );
  writeFileSync(join(cluster.folder, "passphrase"), "only for the bench\n", { mode: 0o600 });
  await cluster.quorate("up", "--yes");
  const identity = await cluster.identity();
  const client = openClient(cluster.clientUrls[0] ?? "", { tls: async () => identity, deadline: 60_000 });
  try {
    await putAll(client, 100, (number) => op.put(`/app/${number}`, `value ${number}`));
    await shape.fill(client);
  } finally {
    await client.close();
  }
}

interface Site {
  readonly cluster: LocalCluster;
  readonly shape: Shape;
  /** The variables for etcdctl. */
  readonly exported: Readonly<Record<string, string>>;
}

async function timeTask({ words, call, action, byHand, before = "", mostCode }: Task, site: Site): Promise<Timing[]> {
  const { cluster, shape } = site;
  const prepare = (): Promise<unknown> => inBash(before, site);
  const argv = quorateCommand(...words.split(" "));
  await prepare();
  const busiestMs = watchMembers(cluster);
  const { wallMs, peakMegabytes } = await usageOf(
    argv,
    { cwd: cluster.folder, env: { QUORATE_CACHE: cache } },
    mostCode,
  );
  const etcdMs = busiestMs();
  console.error(`  ${words}: ${Math.round(wallMs)} ms, ${peakMegabytes} MB`);
  const anchorMs = byHand === undefined ? etcdMs : await prepare().then(() => inBash(byHand, site));
  const baseline = byHand === undefined ? "the processor time of the busiest member" : `\`${byHand}\``;
  const ofCommand = { name: words, ms: wallMs, anchorMs, what: `against ${baseline}; ${peakMegabytes} MB` };
  if (shape.takesEveryInterface !== true) return [ofCommand];
  const timings = [ofCommand];
  async function add(through: string, time: () => Promise<number>): Promise<void> {
    await prepare();
    timings.push({ name: `${words} (${through})`, ms: await time(), anchorMs, what: `against ${baseline}` });
  }
  if (call !== undefined) await add("library", () => inLibrary(call, cluster));
  if (action !== undefined) await add("page", () => withPage(cluster, (page) => timed(() => page.run(action))));
  return timings;
}

/** @returns milliseconds, without loading the library */
async function inLibrary(call: NonNullable<Task["call"]>, { file }: LocalCluster): Promise<number> {
  const library = (await import(join(project, "dist", "index.js"))) as typeof Library;
  const opened = await library.open(file, { env: { ...process.env, QUORATE_CACHE: cache } });
  return timed(() => call(opened)).finally(() => opened.close());
}

/** @returns milliseconds */
async function inBash(line: string, { cluster, exported }: Site): Promise<number> {
  const script = `all() { etcdctl --command-timeout=10m "$@"; }
    one() { ETCDCTL_ENDPOINTS=${cluster.clientUrls[0]} all "$@"; }
    quorate() { (unset "\${!ETCDCTL_@}"; ${quorateCommand().map(quote).join(" ")} "$@"); }
    ${line}`;
  const env = { ...exported, QUORATE_CACHE: cache, PATH: `${etcdFolder(version)}:${process.env["PATH"]}` };
  return (await usageOf(["bash", "-c", script], { cwd: cluster.folder, env })).wallMs;
}

/** @returns a function for the most processor time that a member has used since. A new process counts whole. */
function watchMembers(cluster: LocalCluster): () => number {
  const read = (): Map<number, number> => new Map(cluster.running().map((pid) => [pid, cpuMsOf(pid)]));
  const before = read();
  return () => Math.max(0, ...[...read()].map(([pid, ms]) => ms - (before.get(pid) ?? 0)));
}
