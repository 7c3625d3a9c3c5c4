import { everyone, type Spec } from "../../cluster-file/spec.ts";
import { type Observation, servingIn } from "../observe/observation.ts";
import type { UnexpectedMember } from "./expectation.ts";

interface UnexpectedEntry extends UnexpectedMember {
  readonly id: string;
  readonly clientUrls: readonly string[];
}

/** Members on etcd's member list that match no member of the file or the records, by address or by data. */
export function unexpectedMembersIn(spec: Spec, { etcd, hosts }: Observation): UnexpectedEntry[] {
  const urls = new Set(everyone(spec).map(({ peer }) => peer.url));
  const ids = new Set(
    Object.values(hosts).flatMap((host) =>
      host.reach === "reachable" && host.data.kind === "member" ? [host.data.memberId] : [],
    ),
  );
  const lists = servingIn(etcd).flatMap(({ listing }) => (listing === undefined ? [] : [listing.members]));
  const found = new Map<string, UnexpectedEntry>();
  for (const { id, name, peerUrls, clientUrls } of lists.length > 0 ? lists.flat() : (spec.unexpected ?? [])) {
    if (ids.has(id) || clientUrls.length === 0 || peerUrls.some((url) => urls.has(url))) continue;
    const own = Object.values(etcd).find((other) => other.state === "serving" && other.status.memberId === id);
    found.set(id, { id, name: name === "" ? id : name, peerUrl: peerUrls.join(", "), clientUrls, endpoint: own });
  }
  return [...found.values()];
}
