/** `fleet CLUSTERS SECONDS`: the real monitor at its default paces, on fake worlds. Prints its figures as JSON. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { metricsText } from "../../src/serve/monitor/metrics/text.ts";
import { openMonitor } from "../../src/serve/monitor/open-monitor.ts";
import { Simulated } from "../../test/monitor/simulated.ts";
import { until } from "../../test/support/until.ts";
import { timed } from "../measure.ts";

const [clusters = 0, seconds = 0] = process.argv.slice(2).map(Number);
const cwd = mkdtempSync(join(tmpdir(), "quorate-fleet-"));
const site = new Simulated(cwd);
const first = await site.add("c0");
// Twenty files share a fake world. The monitor observes each by itself.
for (let [index, world] = [1, first]; index < clusters; index += 1)
  if (index % 20 === 0) world = await site.add(`c${index}`);
  else site.copy(world, `c${index}.yaml`);

const begun = process.cpuUsage();
const monitor = await openMonitor({
  ...{ cwd, env: {}, stateDir: join(cwd, ".serve"), open: site.open, settings: { clusters: ["."] } },
  log: ({ level, message }) => level === "error" && console.error(message),
});
try {
  await pause(seconds * 1000);
  const { user, system } = process.cpuUsage(begun);
  const states = monitor.list();
  const figures = {
    cpu: (user + system) / seconds / 1e4,
    megabytes: process.memoryUsage.rss() / 1e6,
    missed: clusters - states.filter(({ health, drift }) => health === "healthy" && drift?.drifted === false).length,
    ageMs: Date.now() - Math.min(...states.map(({ observed }) => observed.api.at ?? 0)),
    metricsMs: await timed(async () => metricsText(monitor.list())),
  };
  first.machine("b").powerOff();
  await until(() => monitor.get("c0")?.health !== "healthy");
  console.log(JSON.stringify(figures));
} finally {
  await monitor.close();
  rmSync(cwd, { recursive: true });
}
