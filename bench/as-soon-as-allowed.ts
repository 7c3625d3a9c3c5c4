/** Retries requests that etcd refuses only temporarily. */
import { EtcdError } from "../src/adapters/etcd/cluster.ts";

/** Retries every few milliseconds. @throws the last error after two minutes */
export async function asSoonAsAllowed<T>(request: () => Promise<T>): Promise<T> {
  const end = Date.now() + 120_000;
  for (;;) {
    try {
      return await request();
    } catch (error) {
      if (!(error instanceof EtcdError) || Date.now() > end) throw error;
      await new Promise((resolve) => setTimeout(resolve, 10));
    }
  }
}
