/** Bootstrap settings for a member without data; etcd ignores them once it has data. */
import type { Facts } from "../observe/facts.ts";
import type { MemberSpec, Spec } from "../../cluster-file/spec.ts";

/** Variables in the file of bootstrap settings. */
export const bootstrapVariables = [
  "ETCD_INITIAL_ADVERTISE_PEER_URLS",
  "ETCD_INITIAL_CLUSTER",
  "ETCD_INITIAL_CLUSTER_STATE",
  "ETCD_INITIAL_CLUSTER_TOKEN",
] as const;

/** Settings for forming a new cluster: every member lists the same members. */
export const formingText = (spec: Spec, member: MemberSpec): string =>
  text(
    spec,
    member,
    "new",
    spec.members.map(({ name, peer }) => [name, peer.url]),
  );

/**
 * Settings for joining an existing cluster: every member on the member list, and the new one. etcd compares the peer
 * URLs with the member list, and refuses to start when they differ. Of the names, only the new member's own has to be
 * correct (server/etcdserver/api/membership ValidateClusterAndAssignIDs).
 */
export function joiningText(spec: Spec, member: MemberSpec, now: Facts): string {
  const others = Object.entries(now.members).flatMap(([name, { listedPeerUrl }]): [string, string][] =>
    name === member.name || listedPeerUrl === "" ? [] : [[name, listedPeerUrl]],
  );
  return text(spec, member, "existing", [...others, [member.name, member.peer.url]]);
}

function text(
  spec: Spec,
  member: MemberSpec,
  state: "new" | "existing",
  cluster: readonly (readonly [string, string])[],
): string {
  const lines: Record<(typeof bootstrapVariables)[number], string> = {
    ETCD_INITIAL_ADVERTISE_PEER_URLS: member.peer.url,
    ETCD_INITIAL_CLUSTER: cluster.map(([name, url]) => `${name}=${url}`).join(","),
    ETCD_INITIAL_CLUSTER_STATE: state,
    ETCD_INITIAL_CLUSTER_TOKEN: spec.token,
  };
  return `${Object.entries(lines)
    .map(([name, value]) => `${name}=${value}`)
    .join("\n")}\n`;
}
