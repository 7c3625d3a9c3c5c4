/** @module-tag promise/versions */
import { afterAll, beforeAll, describe } from "vitest";
import { openCluster } from "../../src/adapters/etcd/grpc-cluster.ts";
import { testedVersions } from "../support/etcd-binaries.ts";
import { freePorts } from "../support/free-ports.ts";
import { realEtcd, type RealEtcd } from "../support/real-etcd.ts";
import { until } from "../support/until.ts";
import { clusterContract } from "./cluster-contract.ts";

for (const version of testedVersions) {
  describe(`real etcd ${version}`, () => {
    let etcd: RealEtcd;
    beforeAll(async () => {
      etcd = await realEtcd({ version, size: 3 });
    });
    afterAll(() => etcd.remove());

    clusterContract("over gRPC", async () => {
      const [port] = await freePorts(1);
      return {
        cluster: openCluster({ tls: async () => etcd.tls }),
        members: etcd.members,
        nowhere: { clientUrl: `https://127.0.0.1:${port}`, peerUrl: `https://127.0.0.1:${port}` },
        stop: async (index) => etcd.members[index]?.stop(),
        start: async (index) => etcd.members[index]?.start(),
        until: (condition) => until(condition, 60_000),
        cleanUp: () => Promise.resolve(),
      };
    });
  });
}
