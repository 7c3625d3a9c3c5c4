import type { MemberStatus } from "../../adapters/etcd/cluster.ts";
import type { Copy } from "./copy.ts";

/** What the status of a running member tells of its data. */
export const servedCopy = (name: string, status: MemberStatus): Copy => ({
  name,
  id: status.memberId,
  clusterId: status.clusterId,
  store: {
    source: "api",
    consistentIndex: status.raftAppliedIndex,
    commit: status.raftIndex,
    revision: status.revision,
    hash: undefined,
    members: [],
  },
});
