/** The workload of a drill on the operator's cluster. */
import { electionMsIn } from "../../cluster-file/drill.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { invariant } from "../../base/errors/errors.ts";
import { EtcdError, type Cluster } from "../../adapters/etcd/cluster.ts";
import { prefixEnd } from "../../adapters/etcd/keys/bytes.ts";
import { clientOf } from "./clients/client.ts";
import { startWorkload, type Workload } from "./clients/workload.ts";
import { drillPrefix } from "./report.ts";

/**
 * @param urls client URLs of the voters
 * @param witnessed one of them, which gets reads that wait for it
 * @throws QuorateError E_DRILL when the first keys cannot be written
 */
export async function startLoad(
  spec: Spec,
  cluster: Cluster,
  urls: readonly string[],
  run: string,
  witnessed?: string,
): Promise<Workload> {
  const clients = await Promise.all(urls.map((url) => clientOf(cluster.member(url))));
  const electionMs = electionMsIn(spec.etcd.settings);
  // An election starts within two timeouts, and may have to be repeated.
  const overall = Math.max(10_000, 10 * electionMs);
  return startWorkload({
    endpoints: () => urls,
    open(url) {
      const client = clients[urls.indexOf(url)];
      invariant(client !== undefined, `${url} is one of the endpoints`);
      return client;
    },
    // The member list may have URLs that this machine cannot reach.
    sync: "never",
    prefix: `${drillPrefix}${run}/`,
    attempt: Math.max(500, electionMs / 2),
    overall,
    // A leader that wakes takes a lease for expired whose TTL is shorter than its freeze.
    leaseSeconds: overall / 1_000,
    witness: witnessed === undefined ? undefined : { url: witnessed, deadline: overall },
  });
}

/** Deletes the keys of all drills, also of those that were killed. Needs the lock. @returns whether it succeeded */
export async function removeDrillKeys(cluster: Cluster, urls: readonly string[]): Promise<boolean> {
  for (const url of urls) {
    try {
      const { kv } = await cluster.member(url).keys();
      await kv.deleteRange(drillPrefix, { rangeEnd: prefixEnd(drillPrefix) }, { deadline: 5_000 });
      return true;
    } catch (error) {
      if (!(error instanceof EtcdError)) throw error;
    }
  }
  return false;
}
