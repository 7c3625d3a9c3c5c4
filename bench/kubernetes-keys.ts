/** Fills a cluster with keys as Kubernetes has them: long names below `/registry`, and values of 700 bytes. */
import { randomBytes } from "node:crypto";
import { op, openClient } from "../test/etcd-client/client.ts";
import type { Identity } from "./anchors/raw-read.ts";
import { asSoonAsAllowed } from "./as-soon-as-allowed.ts";

/**
 * The sizes to measure, the smallest first: databases of about 50 and 500 MB. QUORATE_BENCH_KEYS sets others, such as
 * `2000` or `2000,20000`.
 */
export const keyCounts: readonly number[] = countsIn(process.env["QUORATE_BENCH_KEYS"] ?? "50000,500000");

const valueBytes = 700;
/** The most that etcd accepts in one transaction by default. */
const keysPerTransaction = 128;
const parallel = 4;
const kinds = ["pods", "configmaps", "secrets", "events", "replicasets", "services/endpoints"];

/** The part that all values share, so that they compress about as well as real objects do. */
const commonText = Buffer.alloc(
  valueBytes,
  'k8s\0{"metadata":{"labels":{"app.kubernetes.io/name":"web"},"managedFields":[{"manager":"kubelet"}]},"spec":{}}',
);

function countsIn(text: string): number[] {
  const counts = text.split(",").map(Number);
  if (!counts.every((count) => Number.isInteger(count) && count > 0))
    throw new Error(`QUORATE_BENCH_KEYS is "${text}"; expected numbers of keys, such as 2000,20000`);
  return counts.sort((one, other) => one - other);
}

/** The name of the key with this number. Keys that are written one after the other are not neighbours. */
export function kubernetesKey(number: number): string {
  const suffix = (Math.imul(number, 0x9e3779b1) >>> 0).toString(16).padStart(8, "0");
  return `/registry/${kinds[number % kinds.length]}/namespace-${number % 200}/web-${suffix}`;
}

/** A quarter of it is random text. */
function newValue(): Buffer {
  const value = Buffer.from(commonText);
  value.write(randomBytes(88).toString("hex"), valueBytes / 2);
  return value;
}

/**
 * Writes the keys with the numbers from `present` to `count` - 1, so that one cluster can grow from size to size.
 * @param present how many keys an earlier call has written
 * @throws EtcdError when a write fails for two minutes
 */
export async function fillLikeKubernetes(
  url: string,
  identity: Identity | undefined,
  count: number,
  present = 0,
): Promise<void> {
  const client = openClient(url, { tls: async () => identity, deadline: 60_000 });
  let next = present;
  const write = async (): Promise<void> => {
    for (let from = next; from < count; from = next) {
      next += keysPerTransaction;
      const length = Math.min(keysPerTransaction, count - from);
      const puts = Array.from({ length }, (_, index) => op.put(kubernetesKey(from + index), newValue()));
      // This load can cause a change of leader. The same keys can safely be written again.
      await asSoonAsAllowed(() => client.kv.txn({ success: puts }));
    }
  };
  try {
    await Promise.all(Array.from({ length: parallel }, write));
  } finally {
    await client.close();
  }
}
