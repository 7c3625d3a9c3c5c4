/** A member loses its disk, and `quorate serve` gives it the others' data. */
import { spawn } from "node:child_process";
import { appendFileSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { parseJournal } from "../../src/engine/apply/journal.ts";
import type { Memory } from "../../src/serve/monitor/memory.ts";
import { Serving } from "../../test/heal/serving.ts";
import { etcdFolder } from "../../test/support/etcd-binaries.ts";
import { freePorts } from "../../test/support/free-ports.ts";
import { BareCluster } from "../anchors/bare-cluster.ts";
import { healthInterval, replaceBare } from "../anchors/replacement.ts";
import type { Case } from "../cases.ts";
import { fill } from "../fill.ts";
import { cache, LocalCluster, version } from "../local-cluster.ts";
import { main } from "../measured-build.ts";
import { takeTurns } from "../measure.ts";

/** Long enough for the examination and the plan, as the default is. */
const graceMs = 30_000;

export const heal: Case = {
  name: "heal",
  title: "`quorate serve` heals a member that has lost its disk",
  needsLab: false,
  runs: 5,
  async measure(runs) {
    const cluster = await LocalCluster.of(3);
    const bare = await BareCluster.of(join(etcdFolder(version), "etcd"), 3);
    let serving: Serving | undefined;
    try {
      await cluster.quorate("up", "--yes");
      await bare.form();
      await fill(cluster.clientUrls[0] ?? "", await cluster.identity());
      await fill(bare.members[0]?.client ?? "", bare.identity);
      await cluster.quorate("backup");
      const started = await serve(cluster);
      serving = started;
      // In the grace period, etcd's wait before a new member passes for both sides.
      const taken = await takeTurns(
        runs,
        () => healLast(cluster, started),
        async () => (await replaceBare(bare)) - healthInterval,
      );
      const what =
        "end of the grace period → promotion, with 494 MB ÷ exec of a new learner → voter that serves, by script";
      return [{ name: "heal", kind: "ratio", limit: 1.5, ...taken, what }];
    } finally {
      await serving?.end();
      await bare.remove();
      await cluster.remove();
    }
  },
};

async function serve({ file, folder }: LocalCluster): Promise<Serving> {
  appendFileSync(file, `heal: { mode: on, grace: ${graceMs}ms, pause: 0s, probation: 0s, per-day: 100 }\n`);
  writeFileSync(join(folder, "serve.yaml"), `listen: ${(await freePorts(1))[0]}\nnotify: { after: 1s }\n`);
  const env = { ...process.env, QUORATE_CACHE: cache };
  const serving = new Serving(spawn(process.execPath, [main, "serve"], { cwd: folder, env }));
  await serving.logged("active:");
  return serving;
}

/** @returns milliseconds */
async function healLast(cluster: LocalCluster, serving: Serving): Promise<number> {
  const done = serving.count("healing is done");
  await cluster.lose("m3");
  await serving.logged("healing is done", done + 1);
  const states = join(cluster.folder, ".quorate", "_serve", "clusters");
  for (; ; await pause(500)) {
    const [name = ""] = readdirSync(states).filter((one) => one.endsWith(".json"));
    const { incidents: [incident] = [] } = JSON.parse(readFileSync(join(states, name), "utf8")) as Memory;
    if (incident?.ended === undefined) continue;
    const run = incident.entries.find(({ kind }) => kind === "done")?.run;
    const events = parseJournal(
      readFileSync(join(cluster.folder, ".quorate", "bench", "runs", `${run}.jsonl`), "utf8"),
    );
    const promoting = events.findIndex((event) => event.type === "stage-started" && event.title.endsWith("a voter"));
    const promoted = events.slice(promoting).find(({ type }) => type === "stage-done");
    return Date.parse(promoted?.at ?? "") - (incident.began + graceMs);
  }
}
