/** Keeps what a URL stands for the same during one job, although a port-forward or a balancer may be behind it. */
import { asEtcdError, EtcdError, type Cluster, type Member, type MemberStatus } from "../adapters/etcd/cluster.ts";

/** Requests for the status of one member behind a balancer that chooses a member for each request. */
const mostRequests = 24;

export function steadyCluster(cluster: Cluster): Cluster {
  const members = new Map<string, Member>();
  return {
    ...cluster,
    member(url) {
      const member = members.get(url) ?? steadyMember(cluster.member(url), url);
      members.set(url, member);
      return member;
    },
  };
}

function steadyMember(member: Member, url: string): Member {
  let first: MemberStatus | undefined;
  let timedOut: EtcdError | undefined;
  return {
    ...member,
    /** A run observes many times, and each would wait again for an address whose packets are dropped. */
    async connect(deadline) {
      if (timedOut !== undefined && first === undefined) throw timedOut;
      const failure = await member.connect(deadline).catch(asEtcdError);
      if (failure === undefined) return;
      if (failure.kind === "deadline") timedOut = failure;
      throw failure;
    },
    /** The status of the member that answered first, as long as the URL still leads to it. */
    async status(deadline) {
      for (let requests = 1; ; requests += 1) {
        const status = await member.status(deadline);
        first ??= status;
        if (status.clusterId !== first.clusterId)
          throw new EtcdError("unreachable", { url, reason: `now leads to another cluster, ${status.clusterId}` });
        if (status.memberId === first.memberId || requests === mostRequests) return status;
      }
    },
  };
}
