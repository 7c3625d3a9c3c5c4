/** The anchor for forming a cluster: the same processes, started with spawn in the best known order. */
import { BareCluster } from "./bare-cluster.ts";

/**
 * Forms a cluster of `size` members on loopback with mutual TLS, and removes it.
 * @returns milliseconds from the first exec until every member has answered a linearizable read
 */
export async function formBare(etcd: string, size: number): Promise<number> {
  const cluster = await BareCluster.of(etcd, size);
  try {
    return await cluster.form();
  } finally {
    await cluster.remove();
  }
}
