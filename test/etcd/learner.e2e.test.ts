import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { etcdErrorName, openClient, type EtcdClient } from "../etcd-client/client.ts";
import { EtcdError, type Cluster } from "../../src/adapters/etcd/cluster.ts";
import { openCluster } from "../../src/adapters/etcd/grpc-cluster.ts";
import { configChange } from "../support/config-change.ts";
import { realEtcd, type RealEtcd } from "../support/real-etcd.ts";
import type { RealMember } from "../support/real-member.ts";
import { until } from "../support/until.ts";
import { onVersion } from "../support/matrix.ts";

describe.each(onVersion("3.4.23"))("a learner of etcd %s", (version) => {
  let etcd: RealEtcd;
  let cluster: Cluster;
  let client: EtcdClient;
  let learner: RealMember;
  let id: bigint;

  beforeAll(async () => {
    etcd = await realEtcd({ version });
    cluster = openCluster({ tls: async () => etcd.tls });
    client = openClient(etcd.members[0]?.clientUrl ?? "", { tls: async () => etcd.tls });
    learner = await etcd.newcomer("m2");
    id = (await configChange((call) => client.cluster.addLearner([learner.peerUrl], call))).member?.ID ?? 0n;
    learner.start();
    await until(async () => {
      const status = await cluster
        .member(learner.clientUrl)
        .status(1000)
        .catch(() => undefined);
      return status !== undefined && status.leaderId !== "0";
    });
  });
  afterAll(async () => {
    await client?.close();
    await cluster?.close();
    await etcd?.remove();
  });

  it("returns its status, and refuses other calls", async () => {
    const member = cluster.member(learner.clientUrl);
    expect(await member.status(5000)).toMatchObject({ isLearner: true, memberId: id.toString(16) });
    for (const call of [() => member.proveQuorum(5000), () => member.alarms(5000), () => member.memberList(5000)]) {
      const error: unknown = await call().catch((reason: unknown) => reason);
      expect(error instanceof EtcdError && etcdErrorName(error)).toBe("NotSupportedForLearner");
    }
  });

  it("can be promoted to a voter", async () => {
    // It catches up with the leader quickly, because the database is almost empty.
    await until(() =>
      client.cluster.promote(id).then(
        () => true,
        () => false,
      ),
    );
    const member = cluster.member(learner.clientUrl);
    await until(async () => !(await member.status(5000)).isLearner);
    await member.proveQuorum(5000);
    const { members } = await member.memberList(5000);
    expect(
      members.map(({ name, isLearner }) => [name, isLearner] as const).toSorted(([a], [b]) => a.localeCompare(b)),
    ).toEqual([
      ["m1", false],
      ["m2", false],
    ]);
  });
});
