/** Asks for what a verdict needs beyond an observation. Changes nothing. */
import type { Connection } from "../../../cluster-file/connection.js";
import type { Spec } from "../../../cluster-file/spec.js";
import { asEtcdError, EtcdError } from "../../../adapters/etcd/cluster.js";
import { refusalIn } from "../../../adapters/etcd/keys/error-names.js";
import type { ConnectionWorld, World } from "../../../world/world.js";
import { gatherLogin, observeLogs } from "../causes/gather.js";
import { deadlineOf } from "../health.js";
import { servingIn, type EndpointObservation, type Observation } from "../observation.js";
import { withLinks } from "../observe.js";
import { judgeCluster } from "./judge-cluster.js";
import type { Answers, Read } from "./answers.js";
import type { ClusterVerdict } from "./verdict.js";

/** Adds one linearizable read through each member. @param deadline milliseconds for a read */
export async function observeAnswers(
  connection: Connection,
  world: Pick<ConnectionWorld, "cluster" | "authority">,
  observation: Observation,
  deadline: number = deadlineOf(connection),
): Promise<Answers> {
  // Without a leader the read would only wait for its timeout, and a learner refuses it.
  const readers = servingIn(observation.etcd).filter(({ status }) => !status.isLearner && status.leaderId !== "0");
  const reads = await Promise.all(
    readers.map(async ({ name, url }): Promise<[string, Read | undefined]> => {
      const at = url ?? connection.members.find((member) => member.name === name)?.client.url;
      if (at === undefined) return [name, undefined];
      return [name, await world.cluster.member(at).proveQuorum(deadline).catch(asEtcdError)];
    }),
  );
  const judged = { ...observation, etcd: { ...observation.etcd, ...denialsIn(reads) } };
  return { ...(await gatherLogin(connection, world, judged)), observation: judged, reads: Object.fromEntries(reads) };
}

/** Many releases report their status to anyone, so that only the read shows a missing or refused login. */
function denialsIn(reads: readonly (readonly [string, Read | undefined])[]): Record<string, EndpointObservation> {
  return Object.fromEntries(
    reads.flatMap(([name, read]): [string, EndpointObservation][] =>
      read instanceof EtcdError && refusalIn(read.message) !== undefined
        ? [[name, { state: "denied", why: read.message }]]
        : [],
    ),
  );
}

/** The verdict on an observation of members and hosts. The members' logs are read only when something is wrong. */
export async function observeVerdict(spec: Spec, world: World, observation: Observation): Promise<ClusterVerdict> {
  const answers = await observeAnswers(spec, world, observation);
  const verdict = judgeCluster(answers);
  if (verdict.state === "healthy") return verdict;
  // A host that did not answer would only cause the same wait again.
  const members = spec.members.filter(({ name }) => observation.hosts[name]?.reach === "reachable");
  const hosts = { ...observation.hosts, ...(await observeLogs({ ...spec, members, former: [] }, world)) };
  const isLinked = servingIn(observation.etcd).every((endpoint) => "links" in endpoint);
  const linked = isLinked ? observation : await withLinks(spec, world, observation);
  return judgeCluster({ ...answers, observation: { ...linked, hosts } });
}
