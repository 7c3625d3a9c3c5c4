/** The anchor for a rolling restart: each process is stopped and started again, one after the other. */
import { timed } from "../measure.ts";
import type { BareCluster } from "./bare-cluster.ts";

/** @returns milliseconds, summed over all members: SIGTERM → exit, and exec → an answered linearizable read */
export async function rollBare(cluster: BareCluster): Promise<number> {
  let sum = 0;
  for (const member of cluster.members) {
    sum += await timed(async () => {
      await cluster.exit(member, "SIGTERM");
      cluster.exec(member);
      await cluster.serving(member);
    });
  }
  return sum;
}
