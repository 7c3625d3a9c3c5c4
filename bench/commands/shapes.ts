/** The clusters on which every command is timed. Each has a few keys below `/app/`, and its bulk beside them. */
import { randomBytes } from "node:crypto";
import pMap from "p-map";
import { op, type EtcdClient } from "../../test/etcd-client/client.ts";
import { asSoonAsAllowed } from "../as-soon-as-allowed.ts";
import { kubernetesKey } from "../kubernetes-keys.ts";

export interface Shape {
  readonly name: string;
  readonly title: string;
  readonly members: number;
  readonly hasAuth?: true;
  /** The commands that do not depend on the data are timed too. */
  readonly takesAll?: true;
  /** Each command is also timed as a call of the library, and as an action of the page. */
  readonly takesEveryInterface?: true;
  fill(client: EtcdClient): Promise<void>;
}

type Put = ReturnType<typeof op.put>;

/** @param together keys in one transaction */
export async function putAll(
  client: EtcdClient,
  count: number,
  put: (number: number) => Put,
  together = 100,
): Promise<void> {
  const starts = Array.from({ length: count / together }, (_, index) => index * together);
  const write = (start: number): Promise<unknown> => {
    const success = Array.from({ length: together }, (_, index) => put(start + index));
    return asSoonAsAllowed(() => client.kv.txn({ success }));
  };
  await pMap(starts, write, { concurrency: 8 });
}

const text = (bytes: number): string => randomBytes(bytes / 2).toString("hex");

const objects =
  (count: number): Shape["fill"] =>
  (client) =>
    putAll(client, count, (number) => op.put(kubernetesKey(number), text(700)));

async function leasedKeys(client: EtcdClient, count: number): Promise<void> {
  const grant = async (): Promise<bigint> => (await asSoonAsAllowed(() => client.lease.grant(86_400n))).ID;
  const leases = await pMap(Array.from({ length: count }), grant, { concurrency: 200 });
  await putAll(client, count, (number) => op.put(`/sessions/${number}`, "alive", { lease: leases[number] ?? 0n }));
}

export const shapes: readonly Shape[] = [
  { name: "small", title: "2,000 keys", members: 3, takesAll: true, takesEveryInterface: true, fill: objects(2_000) },
  { name: "large", title: "200,000 keys", members: 3, takesEveryInterface: true, fill: objects(200_000) },
  {
    name: "many-keys",
    title: "a million keys with values of 10 bytes",
    members: 3,
    fill: (client) => putAll(client, 1_000_000, (number) => op.put(`/n/${number}`, text(10))),
  },
  {
    name: "few-values",
    title: "200 values of 1 MB",
    members: 3,
    fill: (client) => putAll(client, 200, (number) => op.put(`/blobs/${number}`, randomBytes(1_000_000)), 1),
  },
  {
    name: "history",
    title: "100 keys with 5,000 revisions each",
    members: 3,
    fill: (client) => putAll(client, 500_000, (number) => op.put(`/app/${number % 100}`, text(100))),
  },
  { name: "leases", title: "30,000 leases with a key each", members: 3, fill: (client) => leasedKeys(client, 30_000) },
  {
    name: "seven",
    title: "seven members with authentication",
    members: 7,
    hasAuth: true,
    takesAll: true,
    fill: objects(2_000),
  },
];
