/** Asks for what a verdict needs beyond an observation. Changes no key. */
import { specBehind, type Connection } from "../../../cluster-file/connection.ts";
import type { Spec } from "../../../cluster-file/spec.ts";
import { EtcdError } from "../../../adapters/etcd/cluster.ts";
import type { ConnectionWorld, World } from "../../../world/world.ts";
import { comparedOf, unfinishedIn } from "../evidence/compared.ts";
import { gatherLogin, observeLogs } from "../evidence/gather.ts";
import type { SeenMembers } from "../../observe/identify-members.ts";
import { deadlineOf } from "../../observe/health.ts";
import { readListing } from "../../observe/member-list.ts";
import { servingIn, type EndpointObservation, type Observation } from "../../observe/observation.ts";
import { withLinks } from "../../observe/observe.ts";
import { isMissed, proposeThroughVoters, type Proposals } from "../../observe/proposals.ts";
import { compareRevisions } from "../../observe/revisions.ts";
import { findingsOf, verdictOf } from "./state.ts";
import type { Answers, Read } from "../evidence/of-observation.ts";
import type { ClusterVerdict } from "../../observe/verdict.ts";

/** Adds a read and a proposal through each member, and compares their revisions. @param deadline per request, in ms */
export async function observeAnswers(
  connection: Connection,
  world: Pick<ConnectionWorld, "cluster" | "authority">,
  observation: Observation,
  deadline: number = deadlineOf(connection),
): Promise<Answers> {
  const { cluster } = world;
  const { voters, reads, skipping } = await proposeThroughVoters(connection, cluster, observation, deadline);
  const judged = withAnswers(observation, voters, reads);
  const committing = voters.filter(({ name, isProxy }) => !isProxy && isCommitted(reads[name]));
  const areAlike = new Set(committing.map(({ status }) => status.revision)).size <= 1;
  const revisions = areAlike ? undefined : await compareRevisions(committing, cluster);
  return { ...(await gatherLogin(connection, world, judged)), observation: judged, reads, revisions, skipping };
}

const isCommitted = (read: Read | undefined): boolean => read !== undefined && !(read instanceof EtcdError);

/** Many releases report their status to anyone, so that only the read shows a missing or refused login. */
function withAnswers(observation: Observation, voters: Proposals["voters"], reads: Proposals["reads"]): Observation {
  const etcd: Record<string, EndpointObservation> = { ...observation.etcd };
  for (const { name, status } of voters) {
    const endpoint = etcd[name];
    const read = reads[name];
    if (read instanceof EtcdError && !isMissed(read)) etcd[name] = { state: "denied", why: read.message };
    else if (endpoint?.state === "serving") etcd[name] = { ...endpoint, status };
  }
  return { ...observation, etcd };
}

/** The verdict on an observation of members and hosts. The members' logs are read only when something is wrong. */
export async function observeVerdict(spec: Spec, world: World, observation: Observation): Promise<ClusterVerdict> {
  const answers = await observeAnswers(spec, world, observation);
  const verdict = await verdictOn(answers);
  if (verdict.state === "healthy") return verdict;
  // A host that did not answer would only cause the same wait again.
  const members = spec.members.filter(({ name }) => observation.hosts[name]?.reach === "reachable");
  const hosts = { ...observation.hosts, ...(await observeLogs({ ...spec, members, former: [] }, world)) };
  const isLinked = servingIn(observation.etcd).every((endpoint) => "links" in endpoint);
  const linked = isLinked ? answers.observation : await withLinks(spec, world, answers.observation);
  return verdictOn({ ...answers, observation: { ...linked, hosts } });
}

/** The verdict without a cluster file. It adds one linearizable read through each member that was seen. */
export const verdictOnMembers = async (
  { connection, observation }: SeenMembers,
  world: Pick<ConnectionWorld, "cluster" | "authority">,
): Promise<ClusterVerdict> => verdictOn(await observeAnswers(connection, world, observation));

/** The result of `judgeCluster`. The judges are slow to load, so that waits until there is something to judge. */
export async function verdictOn(answers: Answers): Promise<ClusterVerdict> {
  const verdict = verdictOf(findingsOf(answers, { causes: [], nodeFaults: [], standingFaults: [] }));
  if (verdict.state === "healthy" && !mayHideFault(answers)) return verdict;
  const { judgeCluster } = await import("./judge-cluster.ts");
  return judgeCluster(answers);
}

/** These parts of the evidence show the faults during which all members serve. */
function mayHideFault(answers: Answers): boolean {
  const { spec, observation } = answers;
  if (Object.values(observation.hosts).some((host) => host.reach === "reachable" && host.node)) return true;
  if (servingIn(observation.etcd).some(({ status }) => status.isLearner)) return true;
  if (unfinishedIn(specBehind(spec)?.members ?? [], observation) !== undefined) return true;
  const names = [...spec.members.map(({ name }) => name), ...readListing(spec, observation).unexpectedMembers.keys()];
  return names.some((name) => Object.values(comparedOf(answers, name)).some(Boolean));
}
