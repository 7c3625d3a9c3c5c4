/** The health check on real clusters: that it writes nothing, and the effect of alarms and a lost quorum. */
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { AlarmType, openClient, type EtcdClient } from "../etcd-client/client.ts";
import { openCluster } from "../../src/adapters/etcd/grpc-cluster.ts";
import { proveHealth, type Health } from "../../src/engine/observe/health.ts";
import { onVersion } from "../support/matrix.ts";
import { realEtcd, type RealEtcd } from "../support/real-etcd.ts";
import { until } from "../support/until.ts";

describe.each(onVersion("3.6.16"))("three members of etcd %s", (version) => {
  let etcd: RealEtcd;
  let client: EtcdClient;
  beforeAll(async () => {
    etcd = await realEtcd({ version, size: 3 });
    client = openClient(etcd.members[0]?.clientUrl ?? "", { tls: async () => etcd.tls });
  });
  afterAll(async () => {
    await client?.close();
    await etcd?.remove();
  });

  const checkHealth = (): Promise<Health> => {
    const members = etcd.members.map(({ clientUrl }, index) => ({ name: `m${index}`, client: { url: clientUrl } }));
    const cluster = openCluster({ tls: async () => etcd.tls });
    return proveHealth({ members }, cluster, 10_000).finally(() => cluster.close());
  };
  const newestEntry = async (): Promise<bigint> => (await client.maintenance.status()).raftIndex;

  it("are healthy, and each has committed a proposal for the check", async () => {
    await until(async () => (await checkHealth()).healthy, 60_000);
    const before = await newestEntry();
    for (let round = 0; round < 3; round += 1)
      expect(await checkHealth()).toMatchObject({ healthy: true, remarks: [] });
    await expect.poll(newestEntry, { timeout: 60_000 }).toBeGreaterThanOrEqual(before + 9n);
  });

  it("are all unhealthy while one has an alarm, as in etcdctl", async () => {
    const { memberId } = (await client.maintenance.status()).header ?? expect.fail("no header");
    await client.maintenance.activateAlarm(memberId, AlarmType.NOSPACE);
    // Followers apply the alarm slightly later.
    await until(async () => !(await checkHealth()).healthy, 60_000);
    const { members } = await checkHealth();
    for (const member of members)
      expect(member).toMatchObject({
        healthy: false,
        error: "Active Alarm(s): NOSPACE ",
        alarms: [{ kind: "NOSPACE" }],
      });
    await client.maintenance.deactivateAlarm(memberId, AlarmType.NOSPACE);
    await until(async () => (await checkHealth()).healthy, 60_000);
  });

  it("are unhealthy without a quorum", async () => {
    await etcd.members[1]?.stop();
    await etcd.members[2]?.stop();
    const { healthy, members } = await checkHealth();
    expect([healthy, ...members.map((member) => member.healthy)]).toEqual([false, false, false, false]);
  });
});
