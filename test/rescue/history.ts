/** What a cluster goes through before it breaks. */
import { AlarmType } from "../etcd-client/client.ts";
import type { RescueCase } from "./cases.ts";
import { login, type RescueCluster } from "./rescue-cluster.ts";

export const happenings = {
  async rebuild(cluster, { subject }) {
    await cluster.must("rebuild", `m${subject}`, "--force", "--yes");
  },
  async leases(cluster) {
    const lasting = await cluster.client().lease.grant(3_600n);
    await cluster.write(3, lasting.ID);
    const brief = await cluster.client().lease.grant(2n);
    await cluster.client().kv.put("/brief", "expires", { lease: brief.ID });
  },
  async compaction(cluster) {
    const { kv } = cluster.client();
    await kv.put("/scratch", "old");
    const { header } = await kv.put("/scratch", "new");
    await kv.compact(header?.revision ?? 0n, { physical: true });
  },
  async auth(cluster) {
    await cluster.etcdctl("user", "add", login);
    await cluster.etcdctl("user", "grant-role", "root", "root");
    await cluster.etcdctl("auth", "enable");
  },
  async restore(cluster) {
    await cluster.must("backup");
    await cluster.must("restore", "--yes");
  },
  async "disarmed alarm"(cluster) {
    const { maintenance } = cluster.client();
    const id = await cluster.memberId();
    await maintenance.activateAlarm(id, AlarmType.NOSPACE);
    await maintenance.deactivateAlarm(id, AlarmType.NOSPACE);
  },
} satisfies Record<string, (cluster: RescueCluster, one: RescueCase) => Promise<void>>;

export type Happening = keyof typeof happenings;

/** Creates the cluster, lets it live through the case, and ends all members. */
export async function liveThrough(cluster: RescueCluster, one: RescueCase): Promise<void> {
  if (one.grows) {
    await cluster.up(1);
    await cluster.write(5);
  }
  await cluster.up(3);
  for (const happening of one.history) {
    await cluster.write(12);
    await happenings[happening](cluster, one);
  }
  await cluster.write(12);
  await cluster.keepOlderDatabases();
  await cluster.write(30);
  await cluster.end(one.stale, one.signal);
  await cluster.write(7);
  await endWith(cluster, one.last);
  await cluster.end([0, 1, 2], one.signal);
}

async function endWith(cluster: RescueCluster, last: RescueCase["last"]): Promise<void> {
  if (last === "nothing") return;
  const { kv, maintenance } = cluster.client();
  if (last === "NOSPACE" || last === "CORRUPT") {
    await maintenance.activateAlarm(await cluster.memberId(), AlarmType[last]);
    return;
  }
  await kv.put("/scratch", "to be deleted");
  const { header } = await kv.deleteRange("/scratch");
  if (last === "compacted deletion") await kv.compact(header?.revision ?? 0n, { physical: true });
}
