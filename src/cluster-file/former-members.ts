/** Members and places (a machine and its paths) in the operator's records that the cluster file no longer has. */
import { hasSuccessor, replacedName } from "./replaced-member.ts";
import type { LinkPaths, MemberSpec, Spec } from "./spec.ts";

/**
 * @returns the spec with its former members, renamed when a desired member has the same name, and with the recorded
 * unit files and client URLs of the desired members
 */
export function withFormer(spec: Spec, knownMembers: readonly MemberSpec[]): Spec {
  const homes = new Set([...spec.members.map(homeOf), ...spec.members.map(unitOf)]);
  const gone = knownMembers.filter((member) => !homes.has(homeOf(member)) && !homes.has(unitOf(member)));
  const members = spec.members.map((member) => withRecorded(member, knownMembers));
  const names = new Set(spec.members.map(({ name }) => name));
  return { ...spec, members, former: gone.map((member) => (names.has(member.name) ? renamed(member) : member)) };
}

/** The spec with its former members and all other places that quorate has used, each under a unique name. */
export function withPlaces(fileSpec: Spec, knownMembers: readonly MemberSpec[], places: readonly MemberSpec[]): Spec {
  const spec = withFormer(fileSpec, knownMembers);
  const current = [...spec.members, ...spec.former];
  const names = new Set(current.map(({ name }) => name));
  const isCurrent = new Set(current.map(placeOf));
  const others = joinPlaces(places, knownMembers).filter((place) => !isCurrent.has(placeOf(place)));
  return { ...spec, places: others.map((place) => ({ ...place, name: uniqueName(renamed(place).name, names) })) };
}

/** All places without duplicates. For a place in both lists, the entry in `more` is used. */
export const joinPlaces = (known: readonly MemberSpec[], more: readonly MemberSpec[]): readonly MemberSpec[] => [
  ...new Map([...known, ...more].map((place) => [placeOf(place), place])).values(),
];

function uniqueName(name: string, names: Set<string>): string {
  let unique = name;
  for (let count = 2; names.has(unique); count += 1) unique = `${name}/${count}`;
  names.add(unique);
  return unique;
}

/** A record with the same unit file or data directory is the same member, even with another name and address. */
function withRecorded(member: MemberSpec, knownMembers: readonly MemberSpec[]): MemberSpec {
  const known = knownMembers.find((one) => unitOf(one) === unitOf(member) || homeOf(one) === homeOf(member));
  if (known === undefined) return member;
  const { unit } = known.paths;
  // Only URLs with the same scheme: plainListeners covers members that still serve plaintext.
  const earlierUrls = [known.client.url, ...(known.earlierUrls ?? [])].filter(
    (url) => url !== member.client.url && schemeOf(url) === schemeOf(member.client.url),
  );
  const earlierLinks = earlierLinksOf(member, known);
  return {
    ...member,
    ...(earlierLinks.length > 0 && { earlierLinks }),
    ...(unit !== member.paths.unit && { recordedUnit: unit }),
    ...(earlierUrls.length > 0 && { earlierUrls }),
  };
}

function earlierLinksOf(member: MemberSpec, known: MemberSpec): LinkPaths[] {
  const linkPaths = ({ links, binaries, certificates }: LinkPaths): LinkPaths => ({ links, binaries, certificates });
  const recorded = [known.paths, ...(known.earlierLinks ?? [])].filter(({ links }) => links !== undefined);
  const distinct = new Map(recorded.map(linkPaths).map((paths) => [JSON.stringify(paths), paths]));
  distinct.delete(JSON.stringify(linkPaths(member.paths)));
  return [...distinct.values()];
}

const schemeOf = (url: string): string => new URL(url).protocol;

const machineOf = ({ host }: MemberSpec): string =>
  host.kind === "ssh" ? JSON.stringify([host.host, host.port ?? 22, host.jump ?? ""]) : "local";

export const onSameMachine = (one: MemberSpec, other: MemberSpec): boolean => machineOf(one) === machineOf(other);

/** Identifies a member by its machine and data directory. */
export const homeOf = (member: MemberSpec): string => JSON.stringify([machineOf(member), member.paths.data]);

const unitOf = (member: MemberSpec): string => JSON.stringify([machineOf(member), "unit", member.paths.unit]);

/** Identifies a place by its machine and all paths. */
const placeOf = (member: MemberSpec): string => {
  const { data, wal, certificates, binaries, unit, state } = member.paths;
  return JSON.stringify([machineOf(member), data, wal ?? "", certificates, binaries, unit, state]);
};

const renamed = (member: MemberSpec): MemberSpec =>
  hasSuccessor(member.name) ? member : { ...member, name: replacedName(member.name, member.peer.address) };
