/** The state of each member, from its answers. */
import { EtcdError } from "../../../adapters/etcd/cluster.ts";
import { freshest, readListing } from "../../observe/member-list.ts";
import { reachableHost, runsNoProcess, servingIn, type Unseen } from "../../observe/observation.ts";
import { alarmKinds, type RaisedAlarm } from "./alarms.ts";
import type { Answers } from "../evidence/of-observation.ts";
import type { Cause, MemberVerdict } from "../../observe/verdict.ts";

export function judgeMembers(
  answers: Answers,
  causes: readonly Cause[],
  alarms: readonly RaisedAlarm[],
): MemberVerdict[] {
  const { spec, observation } = answers;
  const { known, entries, unexpectedMembers } = readListing(spec, observation);
  return [...spec.members.map(({ name }) => name), ...unexpectedMembers.keys()].map((name) => {
    const entry = entries.get(name) ?? unexpectedMembers.get(name);
    const voter = known ? entry?.isLearner === false : undefined;
    return { name, voter, ...judgeMember(answers, name, causes, alarms) };
  });
}

function judgeMember(
  { observation, reads }: Answers,
  name: string,
  causes: readonly Cause[],
  alarms: readonly RaisedAlarm[],
): Pick<MemberVerdict, "state" | "why" | "unseen"> {
  const unseen = observation.unseen?.[name];
  if (unseen !== undefined)
    return { state: "unknown", why: unseenText(unseen), unseen: unseen.connected ? "connected" : "unconfirmed" };
  const endpoint = observation.etcd[name];
  if (endpoint === undefined || endpoint.state === "not-asked")
    return { state: "unknown", why: "quorate has no client certificate yet" };
  if (endpoint.state === "denied") return { state: "unknown", why: endpoint.why };
  if (endpoint.state === "silent") {
    const isHidden = causes.some(({ members, onlyQuorate }) => onlyQuorate === true && members.includes(name));
    return { state: isHidden ? "unknown" : "silent", why: endpoint.why };
  }
  const { clusterId, leaderId } = endpoint.status;
  const read = reads[name];
  if (clusterId !== (freshest(observation)?.clusterId ?? clusterId))
    return { state: "failing", why: `it belongs to the cluster ${clusterId}` };
  if (leaderId === "0") return { state: "failing", why: "it knows no leader" };
  if (read instanceof EtcdError) return { state: "failing", why: read.message };
  if (alarms.length > 0) return { state: "read-only", why: `the alarm ${alarmKinds(alarms)} stops all writes` };
  return { state: "healthy" };
}

export const unseenText = ({ why, connected }: Unseen): string =>
  `not seen${connected ? ", but connected to its peers" : ""} (${why})`;

export const isServing = ({ state }: MemberVerdict): boolean => state === "healthy" || state === "read-only";

export const hasLeader = ({ observation }: Answers): boolean =>
  servingIn(observation.etcd).some(({ status }) => status.leaderId !== "0");

/** Its host was observed, and runs no process of it. */
export function isStopped({ observation }: Answers, name: string): boolean {
  const host = reachableHost(observation, name);
  return host !== undefined && runsNoProcess(host);
}

/** Nothing listens at its own address. A fence or a firewall refuses connections too. */
export function isRefused({ observation: { etcd, unseen } }: Answers, name: string): boolean {
  const endpoint = etcd[name];
  return (endpoint?.state === "silent" && endpoint.kind === "refused") || unseen?.[name]?.isRefused === true;
}
