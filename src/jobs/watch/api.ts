/** The frequent observation: status, member list, a read and a proposal of each member. It needs no host. */
import type { Connection } from "../../cluster-file/connection.ts";
import type { ClusterEvidence } from "../../engine/diagnosis/evidence/cluster-evidence.ts";
import { withMaskedKeys } from "../../engine/diagnosis/evidence/mask-keys.ts";
import { evidenceOf, type Answers } from "../../engine/diagnosis/evidence/of-observation.ts";
import { withoutSecrets } from "../../engine/diagnosis/evidence/without-secrets.ts";
import type { SeenMembers } from "../../engine/observe/identify-members.ts";
import { freshest, readListing } from "../../engine/observe/member-list.ts";
import { apiServerOf, servingUrl, type Observation } from "../../engine/observe/observation.ts";
import { observeEndpoints, withPublished } from "../../engine/observe/observe.ts";
import { raisedAlarms } from "../../engine/diagnosis/verdict/alarms.ts";
import { judgeCluster } from "../../engine/diagnosis/verdict/judge-cluster.ts";
import { observeAnswers } from "../../engine/diagnosis/verdict/observe-answers.ts";
import type { ConnectionWorld } from "../../world/world.ts";
import type { ApiState, MemberState } from "./api-state.ts";
import { diagnosisOf } from "./evidence.ts";
import { memberState } from "./member.ts";
import { standingStop } from "../../engine/observe/stop-record.ts";

export type { ApiState };

/** What the hosts showed lately while the cluster was not healthy, and the members' connections at that time. */
export type Clues = Pick<Observation, "at" | "hosts" | "etcd">;

/** Asks the judges. */
export type Diagnosing = (evidence: ClusterEvidence) => ApiState["diagnosis"];

/** @param nodes what kubeadm's nodes showed lately */
export async function observeApi(
  connection: Connection,
  world: ConnectionWorld,
  diagnosing: Diagnosing = diagnosisOf,
  clues?: Clues,
  nodes: Observation["hosts"] = {},
): Promise<ApiState> {
  const etcd = await observeEndpoints(connection, world);
  // Open connections outlast a revocation, and would make the one member that has restarted look down.
  if (Object.values(etcd).some((one) => one.state === "silent" && one.isAfterHandshake === true))
    world.cluster.dialAnew?.();
  const observation = await withPublished(connection, world, { at: world.clock.now(), hosts: nodes, trust: {}, etcd });
  const answers = await observeAnswers(connection, world, observation);
  return apiStateOf(
    clues === undefined ? answers : { ...answers, observation: withClues(observation, clues) },
    diagnosing,
  );
}

/** The same without a cluster file. */
export const apiOfMembers = async (
  { connection, observation }: SeenMembers,
  world: ConnectionWorld,
  diagnosing: Diagnosing,
): Promise<ApiState> => apiStateOf(await observeAnswers(connection, world, observation), diagnosing);

function withClues(observation: Observation, { at, hosts, etcd: earlier }: Clues): Observation {
  const etcd = Object.entries(observation.etcd).map(([name, endpoint]) => {
    const before = earlier[name];
    const isLinked = endpoint.state === "serving" && before?.state === "serving";
    return [name, isLinked ? { ...endpoint, links: before.links } : endpoint] as const;
  });
  // Log lines are recent or not by the time at which they were read.
  return { ...observation, at, hosts, etcd: Object.fromEntries(etcd) };
}

function apiStateOf(answers: Answers, diagnosing: Diagnosing): ApiState {
  const { spec, observation } = answers;
  const whole = judgeCluster(answers);
  const { state, summary, causes, next, unreachable, quorum, members: verdicts } = whole;
  const { entries, unexpectedMembers } = readListing(spec, observation);
  const members = verdicts.map((verdict): MemberState => {
    const desired = spec.members.find(({ name }) => name === verdict.name);
    const entry = entries.get(verdict.name) ?? unexpectedMembers.get(verdict.name);
    const stop = standingStop(observation, verdict.name);
    return {
      url: desired === undefined ? (entry?.clientUrls[0] ?? "") : servingUrl(observation, desired),
      desired: desired !== undefined,
      memberId: entry?.id,
      ...memberState(answers, verdict),
      ...apiServerState(observation, verdict.name),
      ...(stop && { stop }),
    };
  });
  return {
    health: state,
    verdict: { summary, causes, next, ...(unreachable && { unreachable }) },
    diagnosis: diagnosing(forViewers(evidenceOf(answers, whole))),
    clusterId: freshest(observation)?.clusterId,
    leader: members.find(({ healthy, readOnly, role }) => role !== "learner" && (readOnly ?? healthy))?.follows,
    quorum,
    members,
    alarms: raisedAlarms(spec, observation),
  };
}

/** Only the ends of logs can have secrets, or the names of keys. */
const forViewers = (evidence: ClusterEvidence): ClusterEvidence =>
  evidence.members.some(({ log }) => log !== undefined) ? withoutSecrets(withMaskedKeys(evidence)) : evidence;

function apiServerState(observation: Observation, name: string): Pick<MemberState, "apiServer"> {
  const fact = apiServerOf(observation, name);
  if (fact === undefined) return {};
  if (fact.ready === "yes") return { apiServer: { ready: true } };
  return { apiServer: { ready: fact.ready === "no" ? false : undefined, why: fact.why } };
}
