/**
 * Changes a running cluster from plaintext to TLS. etcd can serve http and https on one client port, and dials https
 * peers as soon as it has certificates, whatever it listens on itself (server/embed configureClientListeners,
 * configurePeerListeners). So every member first gets certificates and serves clients with http and https. Then, one
 * member at a time, the peer URL in the member list changes to https, and the member is restarted with it.
 */
import type { Facts } from "../observe/facts.ts";
import type { MemberSpec } from "../../cluster-file/spec.ts";
import { servesBothWays } from "./desired.ts";
import { isFit } from "./rules/reliable-members.ts";
import { isBehind } from "./rules/roll.ts";
import type { PlanRequest } from "./request.ts";

/** The request with every member's next desired state. Plaintext for clients ends only with `--close-plaintext`. */
export function onTheWayToTls(request: PlanRequest, now: Facts): PlanRequest {
  const { spec } = request;
  const isAt = (scheme: string, { name }: MemberSpec): boolean =>
    now.members[name]?.listedPeerUrl.startsWith(`${scheme}://`) === true;
  const isPlain = (member: MemberSpec): boolean => isAt("http", member);
  if (spec.tls === undefined || (!spec.members.some(isPlain) && servedBothWays(request, now).length === 0))
    return request;
  const withMembers = (change: (member: MemberSpec) => MemberSpec): PlanRequest => ({
    ...request,
    spec: { ...spec, members: spec.members.map(change) },
  });
  const goal = (member: MemberSpec): MemberSpec => (request.closePlaintext === true ? member : clientsBothWays(member));
  // Every member must be able to dial https peers before any member, old or new, listens on https only.
  const between = withMembers((member) => (isAt("https", member) ? goal(member) : peersPlain(clientsBothWays(member))));
  const isWaiting = between.spec.members.some(
    (member) => isPlain(member) && (!isFit(now, member.name) || isBehind(between, now, member)),
  );
  return isWaiting ? between : withMembers(goal);
}

/** Members that still serve clients both with TLS and without. */
export const servedBothWays = ({ spec }: PlanRequest, now: Facts): readonly string[] =>
  spec.tls === undefined
    ? []
    : spec.members.map(({ name }) => name).filter((name) => now.members[name]?.config.includes(servesBothWays));

const clientsBothWays = (member: MemberSpec): MemberSpec => ({
  ...member,
  client: { ...member.client, listen: member.client.listen.flatMap((url) => [plainUrl(url), url]) },
});

const peersPlain = (member: MemberSpec): MemberSpec => ({
  ...member,
  peer: { ...member.peer, url: plainUrl(member.peer.url), listen: member.peer.listen.map(plainUrl) },
});

const plainUrl = (url: string): string => url.replace("https:", "http:");
