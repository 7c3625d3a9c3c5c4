/** Renews the certificates of all members while clients only open connections. */
import type { Case } from "../cases.ts";
import { termOf } from "../clients.ts";
import { fingerprintAt, handshakesDuring } from "../handshakes.ts";
import { LocalCluster } from "../local-cluster.ts";
import type { Figure } from "../measure.ts";

const clients = 4;
/** Milliseconds of handshakes before and after the renewal. */
const marginMs = 1_000;
interface Renewal {
  readonly handshakes: number;
  readonly failed: number;
  readonly restarts: number;
  readonly terms: number;
}

export const renew: Case = {
  name: "renew",
  title: `the certificates of all members are renewed while ${clients} clients open connections`,
  needsLab: false,
  runs: 5,
  async measure(runs) {
    const cluster = await LocalCluster.of(3);
    const renewals: Renewal[] = [];
    try {
      await cluster.quorate("up", "--yes");
      for (let run = 0; run < runs; run += 1) renewals.push(await renewed(cluster));
    } finally {
      await cluster.remove();
    }
    const handshakes = renewals.reduce((sum, renewal) => sum + renewal.handshakes, 0);
    const count = (name: string, what: string, ours: readonly number[]): Figure => ({
      ...{ name, kind: "count", limit: 0, ours, anchor: [], what },
    });
    return [
      count(
        "renew-failed",
        `failed handshakes of ${handshakes} in all runs`,
        renewals.map(({ failed }) => failed),
      ),
      count(
        "renew-restarts",
        "restarted processes",
        renewals.map(({ restarts }) => restarts),
      ),
      count(
        "renew-terms",
        "new raft terms",
        renewals.map(({ terms }) => terms),
      ),
    ];
  },
};

async function renewed(cluster: LocalCluster): Promise<Renewal> {
  const identity = await cluster.identity();
  const observe = async (): Promise<{ fingerprints: string[]; pids: number[]; term: number }> => ({
    fingerprints: await Promise.all(cluster.clientUrls.map((url) => fingerprintAt(url, identity))),
    pids: cluster.names.map((name) => cluster.pid(name)),
    term: await termOf(cluster),
  });
  const before = await observe();
  const { tried, failures } = await handshakesDuring(cluster.clientUrls, identity, clients, async () => {
    await new Promise((resolve) => setTimeout(resolve, marginMs));
    await cluster.quorate("certs", "renew", "--force", "--yes");
    await new Promise((resolve) => setTimeout(resolve, marginMs));
  });
  const after = await observe();
  const same = after.fingerprints.filter((fingerprint, index) => fingerprint === before.fingerprints[index]);
  if (same.length > 0) throw new Error(`${same.length} members still use the old certificate`);
  if (tried < 100) throw new Error(`${tried} handshakes are too few for a result`);
  for (const failure of new Set(failures)) console.error(`  ${failure}`);
  return {
    handshakes: tried,
    failed: failures.length,
    restarts: after.pids.filter((pid, index) => pid !== before.pids[index]).length,
    terms: after.term - before.term,
  };
}
