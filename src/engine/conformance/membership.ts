/** etcd's member list: every member that answers lists exactly the desired members. */
import type { ListedMember } from "../../adapters/etcd/cluster.ts";
import { type Observation, servingIn } from "../observe/observation.ts";
import type { MemberSpec, Spec } from "../../cluster-file/spec.ts";
import { deviates, notSeen, transient, type Deviation } from "./deviation.ts";

export function membershipDeviations(spec: Spec, { etcd }: Observation, held: readonly string[] = []): Deviation[] {
  const views = servingIn(etcd);
  const lists = views.flatMap(({ name, listing }) => (listing === undefined ? [] : [{ name, listing }]));
  const mute = views.filter(({ listing, status }) => listing === undefined && !status.isLearner);
  if (lists.length === 0) return [transient(notSeen(undefined, "only the desired members", "no member gave its list"))];
  const isHeld = ({ peerUrls }: ListedMember): boolean => peerUrls.some((url) => held.includes(url));
  const found = lists.flatMap(({ listing }) => [
    ...spec.members.flatMap((member) => entryDeviations(member, listing.members)),
    ...listing.members.filter((entry) => ownerOf(spec, entry) === undefined && !isHeld(entry)).map(unexpectedMember),
  ]);
  const unlisted = mute.map(({ name }) => transient(notSeen(name, "its member list", "it did not give it")));
  return [...found, ...unlisted];
}

function entryDeviations(member: MemberSpec, entries: readonly ListedMember[]): Deviation[] {
  const entry = entries.find(({ peerUrls }) => peerUrls.includes(member.peer.url));
  if (entry === undefined) return [deviates(member.name, `a member at ${member.peer.url}`, "not on the member list")];
  if (entry.clientUrls.length === 0) return [transient(deviates(member.name, "started", "on the list, never started"))];
  return entry.isLearner ? [transient(deviates(member.name, "a voter", "a learner"))] : [];
}

const unexpectedMember = ({ id, name, peerUrls }: ListedMember): Deviation =>
  transient(
    deviates(undefined, "only the desired members", `${name === "" ? id : name} at ${peerUrls.join(", ")} on the list`),
  );

/** The desired member at one of an entry's peer URLs. */
export const ownerOf = ({ members }: Spec, { peerUrls }: ListedMember): MemberSpec | undefined =>
  members.find(({ peer }) => peerUrls.includes(peer.url));
