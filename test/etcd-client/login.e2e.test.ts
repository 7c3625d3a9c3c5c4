/** @module-tag promise/versions */
import { expect, it, onTestFinished } from "vitest";
import { failureCodes } from "../../src/adapters/etcd/cluster.ts";
import { openCluster } from "../../src/adapters/etcd/grpc-cluster.ts";
import { realEtcd } from "../support/real-etcd.ts";

const dayMs = 86_400_000;

it("gives up a login without a quorum, however long the call itself may take", async () => {
  const etcd = await realEtcd({ version: "3.5.30", size: 2, tls: false });
  onTestFinished(() => etcd.remove());
  const [survivor, other] = etcd.members;
  await etcd.etcdctl("user", "add", "root:root-secret");
  expect((await etcd.etcdctl("auth", "enable")).code).toBe(0);
  await other!.kill();
  const userLogin = { name: "root", password: { reveal: () => "root-secret" } };
  const cluster = openCluster({ tls: async () => undefined, userLogin });
  onTestFinished(() => cluster.close());
  await expect(cluster.member(survivor!.clientUrl).hashKv(1n, dayMs)).rejects.toMatchObject({
    cause: { code: failureCodes.loginStalled },
  });
  await expect(cluster.member(survivor!.clientUrl).status(15_000)).rejects.toMatchObject({
    cause: { isLeaderless: true },
  });
});
