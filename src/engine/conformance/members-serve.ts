/** Whether the desired members serve as one cluster: they answer, have caught up, have one leader and are connected. */
import type { MemberStatus } from "../../adapters/etcd/cluster.ts";
import { type EndpointObservation, type Observation, highest, servingIn } from "../observe/observation.ts";
import type { Connection } from "../../cluster-file/connection.ts";
import { deviates, notSeen, transient, type Deviation } from "./deviation.ts";

/** Log entries that a busy cluster may write between two answers, which are taken milliseconds apart. */
const tolerableLag = 1_000n;

export function serviceDeviations(spec: Connection, observation: Observation): Deviation[] {
  const statuses = spec.members.flatMap(({ name }) => {
    const endpoint = observation.etcd[name];
    return endpoint?.state === "serving" ? [{ name, status: endpoint.status }] : [];
  });
  const isProxied = servingIn(observation.etcd).some(({ isProxy }) => isProxy);
  const areAllSeen = Object.keys(observation.unseen ?? {}).length === 0 && !isProxied;
  // A former member that is kept for a client may lead.
  const answered = servingIn(observation.etcd).map(({ status }) => status.memberId);
  return [
    ...spec.members.flatMap(({ name }) => answerDeviations(name, observation.etcd[name])),
    ...agreementDeviations(statuses, areAllSeen ? answered : undefined),
    ...statuses.flatMap(({ name, status }) => lagDeviations(name, status, statuses)),
    ...connectionDeviations(statuses, observation),
  ];
}

function answerDeviations(name: string, endpoint: EndpointObservation | undefined): Deviation[] {
  if (endpoint?.state === "serving")
    return endpoint.status.isLearner ? [transient(deviates(name, "a voter", "a learner"))] : [];
  if (endpoint?.state === "silent") return [transient(deviates(name, "to serve clients", "no answer"))];
  if (endpoint?.state === "denied") return [notSeen(name, "to serve clients", "it refuses to give its status")];
  return [notSeen(name, "to serve clients", "it was not asked")];
}

type Answer = { readonly name: string; readonly status: MemberStatus };

/** @param answered the IDs of all members that answer; undefined when the leader may be one that no endpoint leads to */
function agreementDeviations(answers: readonly Answer[], answered: readonly string[] | undefined): Deviation[] {
  const clusters = new Set(answers.map(({ status }) => status.clusterId));
  const leaders = new Set(answers.map(({ status }) => status.leaderId));
  const leaderless = answers.filter(({ status }) => status.leaderId === "0");
  const [leader = ""] = leaders;
  const isMissed = answered?.includes(leader) === false;
  return [
    ...(clusters.size > 1 ? [deviates(undefined, "one cluster", `the IDs ${[...clusters].join(", ")}`)] : []),
    ...leaderless.map(({ name }) => transient(deviates(name, "to know a leader", "none"))),
    ...(leaderless.length === 0 && leaders.size > 1 ? leaderDeviations(answers, [...leaders]) : []),
    ...(leaderless.length === 0 && leaders.size === 1 && isMissed
      ? [transient(deviates(undefined, "a leader that answers", `${leader} leads and did not answer`))]
      : []),
  ];
}

/** A member whose disk hangs stays in its term, and so names the leader of that time. */
function leaderDeviations(answers: readonly Answer[], leaders: readonly string[]): Deviation[] {
  const term = highest(answers.map(({ status }) => status.raftTerm));
  const present = answers.filter(({ status }) => status.raftTerm === term);
  const [leader, rival] = new Set(present.map(({ status }) => status.leaderId));
  if (rival !== undefined) return [transient(deviates(undefined, "one leader", `the leaders ${leaders.join(", ")}`))];
  return answers
    .filter(({ status }) => status.leaderId !== leader)
    .map(({ name, status }) =>
      transient(deviates(name, `to follow the leader of term ${term}`, `it is still in term ${status.raftTerm}`)),
    );
}

function lagDeviations(name: string, status: MemberStatus, answers: readonly Answer[]): Deviation[] {
  const furthest = highest([status.raftIndex, ...answers.map((other) => other.status.raftAppliedIndex)]);
  const lag = furthest - status.raftAppliedIndex;
  return lag <= tolerableLag ? [] : [transient(deviates(name, "caught up with the others", `${lag} entries behind`))];
}

function connectionDeviations(answers: readonly Answer[], { peers, etcd }: Observation): Deviation[] {
  if (peers === undefined) return [];
  return answers.flatMap(({ name }) => {
    const connected = peers[name];
    const others = answers.filter((other) => other.name !== name);
    if (others.length === 0) return [];
    if (connected === undefined) {
      const follows = servingIn(etcd).some((one) => one.name === name && one.follows === true);
      return follows ? [] : [transient(notSeen(name, "connections to the others", "it does not list them"))];
    }
    return others
      .filter(({ status }) => !connected.includes(status.memberId))
      .map((other) => transient(deviates(name, `a connection to ${other.name}`, "none")));
  });
}
