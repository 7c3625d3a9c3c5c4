/** The observation that the loss of some members' data would leave, for a rehearsal. Pure. */
import { posix } from "node:path";
import type { HostObservation } from "../../adapters/host/host.ts";
import type { MemberSpec, Spec } from "../../cluster-file/spec.ts";
import { servingIn, type EndpointObservation, type Observation } from "./observation.ts";
import { peersIn } from "./observe.ts";
import { quorumOf } from "./quorum.ts";

const noAnswer: EndpointObservation = {
  state: "silent",
  why: "its loss is supposed",
  kind: "unreachable",
  code: "ECONNREFUSED",
};

/** The victims crash-loop on empty directories. The others have a leader if they are a quorum. */
export function withholding(spec: Spec, observation: Observation, victims: readonly string[]): Observation {
  const serving = servingIn(observation.etcd);
  const lostIds = serving.filter(({ name }) => victims.includes(name)).map(({ status }) => status.memberId);
  const rest = serving.filter(({ name }) => !victims.includes(name));
  const voters = rest.filter(({ status }) => !status.isLearner);
  const listed = serving[0]?.listing?.members.filter(({ isLearner }) => !isLearner).length ?? spec.members.length;
  const leader = voters.find(({ status }) => status.leaderId === status.memberId) ?? voters[0];
  const leaderId = leader !== undefined && voters.length >= quorumOf(listed) ? leader.status.memberId : "0";
  const etcd = { ...observation.etcd };
  for (const { name, status, links, ...endpoint } of rest) {
    const left = links?.map((link) => (lostIds.includes(link.to) ? { ...link, active: false } : link));
    etcd[name] = { ...endpoint, status: { ...status, leaderId }, links: left };
  }
  const hosts = { ...observation.hosts };
  for (const member of spec.members.filter(({ name }) => victims.includes(name))) {
    const host = hosts[member.name];
    if (host !== undefined) hosts[member.name] = emptied(host, member);
    etcd[member.name] = noAnswer;
  }
  return { ...observation, hosts, etcd, peers: peersIn(spec, etcd) };
}

function emptied(host: HostObservation, { paths }: MemberSpec): HostObservation {
  if (host.reach !== "reachable") return host;
  const service = { ...host.service, state: "failed", pid: undefined, config: undefined } as const;
  const left = { ...host, service, data: { kind: "empty" }, listeners: [], dataUsers: [] } as const;
  // In a container, quorate's own records are on the volume too.
  if (paths.noteDirectories?.includes(posix.dirname(paths.state)) !== true) return left;
  const texts = Object.entries(host.texts).filter(([path]) => !path.startsWith(`${paths.state}/`));
  return { ...left, marker: undefined, texts: Object.fromEntries(texts) };
}
