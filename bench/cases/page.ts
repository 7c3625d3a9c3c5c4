/** How fast the page of `quorate serve` appears in Chromium. */
import { provideProgram } from "../../test/runner/provide-program.ts";
import { freePorts } from "../../test/support/free-ports.ts";
import { needProgram } from "../../test/support/programs.ts";
import { launch, signIn } from "../../test/web/chromium.ts";
import { startServe, tokenIn } from "../../test/web/served.ts";
import type { Case } from "../cases.ts";
import { cache, LocalCluster } from "../local-cluster.ts";
import { main } from "../measured-build.ts";
import { timed } from "../measure.ts";

const firstPaint = `new Promise((done) => new PerformanceObserver((list) =>
  list.getEntriesByName("first-contentful-paint").forEach(({ startTime }) => done(startTime)),
).observe({ type: "paint", buffered: true }))`;
const transferred = `performance.getEntries().reduce((sum, { encodedBodySize = 0 }) => sum + encodedBodySize, 0)`;

export const page: Case = {
  name: "page",
  title: "the overview of a cluster in Chromium, with nothing cached",
  needsLab: false,
  provide: () => provideProgram("chromium"),
  runs: 9,
  async measure(runs) {
    const browser = await launch(needProgram("chromium"));
    const [cluster, [port]] = await Promise.all([LocalCluster.of(3), freePorts(1)]);
    const url = `http://127.0.0.1:${port}`;
    const [paint, ready, size] = [[] as number[], [] as number[], [] as number[]];
    const env = { ...process.env, QUORATE_CACHE: cache, NO_COLOR: "1" };
    const serving = startServe({ main, folder: cluster.folder, env }, ["--listen", `${port}`]);
    try {
      await cluster.quorate("up", "--yes");
      await serving.printed("healthy");
      const tab = await browser.newPage();
      await signIn(tab, `${url}/#/clusters/bench`, tokenIn(cluster.folder, "viewer"));
      for (let run = 0; run < runs; run += 1) {
        ready.push(await timed(() => tab.reload().then(() => tab.locator(".topology").waitFor())));
        paint.push(await tab.evaluate<number>(firstPaint));
        size.push(Math.round((await tab.evaluate<number>(transferred)) / 1000));
      }
    } finally {
      await Promise.all([browser.close(), serving.end(), cluster.discard()]);
    }
    return [
      { name: "page-paint", kind: "time", ours: paint, anchor: [], limit: 1000, what: "first contentful paint" },
      { name: "page-ready", kind: "time", ours: ready, anchor: [], limit: 1000, what: "until the members are shown" },
      { name: "page-size", kind: "count", ours: size, anchor: [], limit: 50, what: "kB of all files, as transferred" },
    ];
  },
};
