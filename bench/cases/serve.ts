/** What `quorate serve` costs. QUORATE_BENCH_SECONDS and QUORATE_BENCH_CLUSTERS make the case smaller. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { execute } from "../../test/lab/execute.ts";
import { project } from "../../test/lab/folders.ts";
import { freePorts } from "../../test/support/free-ports.ts";
import type { Case } from "../cases.ts";
import { cache, LocalCluster } from "../local-cluster.ts";
import type { Figure } from "../measure.ts";

/** One period of the default pace for hosts. */
const seconds = Number(process.env["QUORATE_BENCH_SECONDS"] ?? 180);
const clusters = Number(process.env["QUORATE_BENCH_CLUSTERS"] ?? 1000);
const scrapeSeconds = 15;

type Figures = Readonly<Record<string, number>>;

export const serve: Case = {
  name: "serve",
  title: `\`quorate serve\` with one real cluster, and its monitor with ${clusters} simulated ones`,
  needsLab: false,
  runs: 1,
  async measure(runs) {
    const taken: Figures[] = [];
    // Side by side, since both mostly wait.
    for (let run = 0; run < runs; run += 1)
      taken.push(Object.assign({}, ...(await Promise.all([real(), simulated()]))));
    const figure = (name: string, key: string, limit: number, what: string): Figure => ({
      ...{ name: `serve-${name}`, kind: key.endsWith("Ms") ? "time" : "count", limit, what, anchor: [] },
      ours: taken.map((one) => Number(one[key]?.toFixed(1))),
    });
    return [
      figure("cpu", "oneCpu", 3, `per cent of a core in the first ${seconds} s, start included; scraped every 15 s`),
      figure("memory", "oneMegabytes", 150, "highest resident memory of that process, in MB"),
      figure("fleet-cpu", "cpu", 100, `per cent of a core for ${clusters} clusters and their fakes; no TLS, no ssh`),
      figure("fleet-memory", "megabytes", 1024, "resident memory at the end, with the fakes, in MB"),
      figure("fleet-missed", "missed", 0, "clusters whose health or plan is not known at the end"),
      figure("fleet-age", "ageMs", 10_000, "age of the oldest observation of an API, at a pace of 5 s"),
      figure("fleet-metrics", "metricsMs", 2_000, "time to render /metrics for all"),
    ];
  },
};

async function real(): Promise<Figures> {
  const [cluster, [port]] = await Promise.all([LocalCluster.of(3), freePorts(1)]);
  const argv = ["serve", "--listen", `${port}`];
  try {
    await cluster.quorate("up", "--yes");
    const options = { cwd: cluster.folder, env: { ...process.env, QUORATE_CACHE: cache }, stdio: "ignore" } as const;
    const child = spawn(process.execPath, [join(project, "dist", "cli", "main.js"), ...argv], options);
    const ended = once(child, "exit");
    return await costOf(child.pid, `http://127.0.0.1:${port}/metrics`).finally(() => child.kill() && ended);
  } finally {
    await cluster.discard();
  }
}

async function costOf(pid: number | undefined, url: string): Promise<Figures> {
  const begun = performance.now();
  let text = "";
  for (let waited = 0; waited < seconds; waited += scrapeSeconds) {
    await pause(scrapeSeconds * 1000);
    text = await (await fetch(url)).text();
  }
  if (!/^quorate_quorum_margin\S* 1$/m.test(text)) throw new Error(`the cluster is not observed:\n${text}`);
  const read = (name: string): string => readFileSync(`/proc/${pid}/${name}`, "utf8");
  // User and system time, in hundredths of a second.
  const [user = NaN, system = NaN] = read("stat")
    .replace(/^.*\) /, "")
    .split(" ")
    .slice(11)
    .map(Number);
  return {
    oneCpu: ((user + system) * 1000) / (performance.now() - begun),
    oneMegabytes: (Number(/VmHWM:\s*(\d+)/.exec(read("status"))?.[1]) * 1024) / 1e6,
  };
}

async function simulated(): Promise<Figures> {
  const program = fileURLToPath(new URL("../inside/fleet.ts", import.meta.url));
  const ended = await execute([process.execPath, program, `${clusters}`, `${seconds}`], { timeout: 1_200_000 });
  if (ended.code !== 0) throw new Error(`the simulation ended with ${ended.code}\n${ended.stderr}`);
  return JSON.parse(ended.stdout) as Figures;
}
