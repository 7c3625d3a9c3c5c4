/** Fills the database of a single member. */
import { openClient, type EtcdClient } from "../../../etcd-client/client.ts";
import type { RealEtcd } from "../../../support/real-etcd.ts";
import { fillQuota } from "../../../harness/faults.ts";
import type { Setting } from "../trial.ts";
import { memberOf, mustCtl, plainEtcd } from "./plain-etcd.ts";

export const quotaBytes: number = 16 << 20;

export interface Filled {
  readonly etcd: RealEtcd;
  readonly client: EtcdClient;
}

export async function smallEtcd(setting: Setting, args: readonly string[] = []): Promise<Filled> {
  const etcd = await plainEtcd(setting, { args: [`--quota-backend-bytes=${quotaBytes}`, ...args] });
  const client = openClient(memberOf(etcd, "m1").clientUrl, { tls: async () => undefined, deadline: 30_000 });
  setting.atEnd(() => client.close());
  return { etcd, client };
}

/** Writes until etcd refuses for its quota. */
export function fill({ client }: Filled, keyOf: (index: number) => string, valueBytes: number): Promise<void> {
  return fillQuota((index) => client.kv.put(keyOf(index), Buffer.alloc(valueBytes, "v")));
}

export async function statusOf(etcd: RealEtcd): Promise<{ dbSize: number; header: { revision: number } }> {
  const [{ Status }] = JSON.parse(await mustCtl(etcd, "endpoint", "status", "-w", "json")) as [
    { Status: { dbSize: number; header: { revision: number } } },
  ];
  return Status;
}

export async function compactAll(etcd: RealEtcd): Promise<void> {
  await mustCtl(etcd, "compact", "--physical", String((await statusOf(etcd)).header.revision));
}
