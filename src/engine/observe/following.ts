/** etcd's own answers stand in for metrics that cannot be read. */
import { ifEtcdFails, type Cluster } from "../../adapters/etcd/cluster.ts";
import type { MemberEndpoint } from "../../cluster-file/connection.ts";
import { healthDeadline } from "./health.ts";
import { servingIn, type EndpointObservation, type Observation, type ServingEndpoint } from "./observation.ts";

/** Sets `follows` anew for each serving member. It sends no request while all members report their connections. */
export async function withFollowing(
  members: readonly MemberEndpoint[],
  cluster: Cluster,
  etcd: Observation["etcd"],
): Promise<Observation["etcd"]> {
  const serving = servingIn(etcd);
  const isNeeded = serving.length > 1 && serving.some(({ links }) => links === undefined);
  const asking = Object.entries(etcd).map(async ([name, endpoint]): Promise<[string, EndpointObservation]> => {
    if (endpoint.state !== "serving") return [name, endpoint];
    const { follows: _earlier, ...rest } = endpoint;
    const url = endpoint.url ?? members.find((member) => member.name === name)?.client.url;
    const follows = isNeeded && url !== undefined && (await followsLeader(cluster, url, endpoint));
    return [name, follows ? { ...rest, follows } : rest];
  });
  return Object.fromEntries(await Promise.all(asking));
}

/** A learner answers no linearizable read. The leader itself refuses to promote one that does not keep up with it. */
async function followsLeader(cluster: Cluster, url: string, { status }: ServingEndpoint): Promise<boolean> {
  return status.leaderId !== "0" && (status.isLearner || answersRead(cluster, url));
}

/** A linearizable read goes to the leader and back, and the leader has a quorum confirm it. */
export const answersRead = (cluster: Cluster, url: string): Promise<boolean> =>
  cluster
    .member(url)
    .proveQuorum(healthDeadline)
    .then(() => true, ifEtcdFails(false));
