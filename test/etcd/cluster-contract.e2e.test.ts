import { afterAll, beforeAll, describe } from "vitest";
import { openCluster } from "../../src/adapters/etcd/grpc-cluster.js";
import { testedVersions } from "../support/etcd-binaries.js";
import { freePorts } from "../support/free-ports.js";
import { realEtcd, type RealEtcd } from "../support/real-etcd.js";
import { until } from "../support/until.js";
import { clusterContract } from "./cluster-contract.js";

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
