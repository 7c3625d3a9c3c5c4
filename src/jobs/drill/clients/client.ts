import type { ListedMember, Member } from "../../../adapters/etcd/cluster.ts";
import type { KeyClient } from "../../../adapters/etcd/keys/api.ts";

/** What the clients of a workload need of one endpoint. Deadlines are milliseconds. */
export interface WorkloadClient extends KeyClient {
  /** Succeeds when the endpoint answers. */
  status(deadline: number): Promise<unknown>;
  members(deadline: number): Promise<readonly Pick<ListedMember, "name" | "clientUrls" | "isLearner">[]>;
  close(): Promise<void>;
}

/** A client over quorate's own connection to a member, which stays open. */
export const clientOf = async (member: Member): Promise<WorkloadClient> => ({
  ...(await member.keys()),
  status: (deadline) => member.status(deadline),
  members: async (deadline) => (await member.memberList(deadline, true)).members,
  close: async () => undefined,
});
