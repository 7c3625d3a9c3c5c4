/** How soon the page of `quorate serve`, at its default paces, offers Fix for the right cause. */
import { setTimeout as pause } from "node:timers/promises";
import { pacesOf } from "../../src/serve/monitor/settings.ts";
import type { Case } from "../cases.ts";
import { LocalCluster } from "../local-cluster.ts";
import { timed, type Figure } from "../measure.ts";
import { withPage, type Shows } from "../page-client.ts";

const paces = pacesOf({});
const limitMs = 10_000;

const isHealthy: Shows = ({ cluster }) => cluster?.health === "healthy";
const offersFixFor =
  (cause: string): Shows =>
  ({ cluster, examination }) =>
    cluster?.unavailable?.fix === undefined && examination?.diagnosis?.findings[0]?.id === cause;

export const healOffer: Case = {
  name: "heal-offer",
  title: "the page of `quorate serve` offers Fix",
  needsLab: false,
  runs: 5,
  async measure(runs) {
    const killed: number[] = [];
    const changed: number[] = [];
    const lost: number[] = [];
    for (let run = 0; run < runs; run += 1) {
      // doctor suspects a lack of memory, and offers no Fix, once a member's log shows that it was killed repeatedly.
      const cluster = await LocalCluster.of(3);
      try {
        await cluster.quorate("up", "--yes");
        // The faults of the runs are spread over the time between two observations.
        const phaseMs = ((run + 0.5) / runs) * paces.api;
        await withPage(cluster, async (page) => {
          async function untilFix(cause: string, fault: () => Promise<void> | void): Promise<number> {
            await pause(phaseMs);
            return timed(() => Promise.resolve(fault()).then(() => page.until(offersFixFor(cause))));
          }
          killed.push(await untilFix("not-running", () => cluster.kill("m3")));
          changed.push(await untilFix("data-missing", () => cluster.removeData("m3")));
          await cluster.quorate("up", "--yes", "--replace-data", "m3");
          await page.until(isHealthy);
          lost.push(await untilFix("data-missing", () => cluster.lose("m3")));
        });
      } finally {
        await cluster.discard();
      }
    }
    return [
      figureOf("killed", killed, "SIGKILL of a member"),
      figureOf("changed", changed, "removal of its data directory, after the page has offered to start it"),
      figureOf("lost", lost, "SIGKILL of a member, and removal of its data directory"),
    ];
  },
};

const figureOf = (name: string, ours: readonly number[], fault: string): Figure => ({
  name: `heal-offer-${name}`,
  kind: "time",
  limit: limitMs,
  ours,
  anchor: [],
  what: `${fault} → the page offers Fix for that cause`,
});
