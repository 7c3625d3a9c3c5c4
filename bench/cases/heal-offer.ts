/** How soon the page of `quorate serve`, at its default paces, offers Fix for the right cause. */
import { once } from "node:events";
import { get, type IncomingMessage } from "node:http";
import { createInterface } from "node:readline";
import { setTimeout as pause } from "node:timers/promises";
import { pacesOf } from "../../src/serve/monitor/settings.js";
import type { Update } from "../../src/serve/web/protocol.js";
import { freePorts } from "../../test/support/free-ports.js";
import { startServe, tokenIn } from "../../test/web/served.js";
import type { Case } from "../cases.js";
import { cache, LocalCluster } from "../local-cluster.js";
import { main } from "../measured-build.js";
import { timed, type Figure } from "../measure.js";

const paces = pacesOf({});
const limitMs = 10_000;
const longestMs = 300_000;

type Shows = (shown: Partial<Update>) => boolean;
/** Resolves once the page shows that. */
type Page = (shows: Shows) => Promise<void>;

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
            return timed(() => Promise.resolve(fault()).then(() => page(offersFixFor(cause))));
          }
          killed.push(await untilFix("not-running", () => cluster.kill("m3")));
          changed.push(await untilFix("data-missing", () => cluster.removeData("m3")));
          await cluster.quorate("up", "--yes", "--replace-data", "m3");
          await page(isHealthy);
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

async function withPage(cluster: LocalCluster, work: (page: Page) => Promise<void>): Promise<void> {
  const [port] = await freePorts(1);
  const env = { ...process.env, QUORATE_CACHE: cache, NO_COLOR: "1" };
  const serving = startServe({ main, folder: cluster.folder, env }, ["--listen", `${port}`]);
  try {
    await serving.printed("healthy");
    const token = tokenIn(cluster.folder, "operator");
    await work((shows) => follow(`http://127.0.0.1:${port}/api/events/bench`, token, shows));
  } finally {
    await serving.end("SIGTERM");
  }
}

/** Reads the events as the page does: each has the parts that have changed. */
async function follow(url: string, token: string, shows: Shows): Promise<void> {
  const headers = { authorization: `Bearer ${token}` };
  const request = get(url, { headers, signal: AbortSignal.timeout(longestMs) });
  const [response] = (await once(request, "response")) as [IncomingMessage];
  let shown: Partial<Update> = {};
  try {
    for await (const line of createInterface({ input: response })) {
      if (!line.startsWith("data: ")) continue;
      shown = { ...shown, ...(JSON.parse(line.slice("data: ".length)) as Update) };
      if (shows(shown)) return;
    }
  } finally {
    response.on("error", () => undefined).destroy();
  }
  throw new Error(`the events of ${url} have ended, with the status ${response.statusCode}`);
}
