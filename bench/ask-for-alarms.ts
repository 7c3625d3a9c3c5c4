import { openClient } from "../test/etcd-client/client.ts";
import type { Identity } from "./anchors/raw-read.ts";

/** As `endpoint health` does. That puts an entry into the WAL which the database does not record. */
export async function askForAlarms(url: string, identity: Identity): Promise<void> {
  const client = openClient(url, { tls: async () => identity, deadline: 60_000 });
  await client.maintenance.alarms().finally(() => client.close());
}
