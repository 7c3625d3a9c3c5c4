import { etcdErrorName } from "../etcd-client/client.ts";
import { EtcdError } from "../../src/adapters/etcd/cluster.ts";

/**
 * Repeats a change of the member list until etcd accepts or refuses it. Raft silently drops a change that is proposed
 * after the response to the previous one but before that is marked as applied. The call then times out.
 */
export async function configChange<T>(change: (call: { deadline: number }) => Promise<T>): Promise<T> {
  for (let attempt = 1; ; attempt += 1) {
    try {
      return await change({ deadline: 2000 });
    } catch (error) {
      const lost = error instanceof EtcdError && (error.kind === "deadline" || etcdErrorName(error) === "Timeout");
      if (!lost || attempt === 5) throw error;
    }
  }
}
