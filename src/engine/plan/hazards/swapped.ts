/** Cluster files in which two members are mixed up, or exchanged on purpose. */
import { readListing } from "../../observe/member-list.ts";
import { hasClusterFile } from "../../../cluster-file/connection.ts";
import type { MemberSpec } from "../../../cluster-file/spec.ts";
import type { HazardCheck } from "../hazards.ts";
import { isBehind } from "../rules/roll.ts";

/** A member is identified by its data, and keeps the data under a new name: nothing else reports a mix-up of names. */
export const nameHazards: HazardCheck = ({ spec, request, observation, facts }) => {
  const { entries } = readListing(spec, observation);
  return spec.members.flatMap((member) => {
    const { name, peer } = member;
    const before = entries.get(name)?.name ?? "";
    if (before === "" || before === name || !isBehind(request, facts, member)) return [];
    const message = `the member at ${peer.address} is called ${before} now, and ${name} in the file: it keeps its data, and will be restarted under the new name`;
    const next = "correct the file if it has mixed up two members";
    return [{ code: "E_RENAMED", member: name, message, severity: "warn", next }];
  });
};

/** A member can move only after the next one has left its address: etcd never lists two members at one address. */
export const circleHazards: HazardCheck = ({ spec, facts }) => {
  const inTheWayOf = ({ name, peer }: MemberSpec): MemberSpec | undefined =>
    spec.members.find((other) => other.name !== name && facts.members[other.name]?.listedPeerUrl === peer.url);
  // No two members of a file have the same peer URL, so following the addresses leads back to the first one, or ends.
  const circleFrom = (first: MemberSpec): readonly MemberSpec[] => {
    const circle = [first];
    let next = inTheWayOf(first);
    for (; next !== undefined && next !== first; next = inTheWayOf(next)) circle.push(next);
    return next === undefined ? [] : circle;
  };
  const circle = spec.members.map(circleFrom).find(({ length }) => length > 0);
  if (circle === undefined) return [];
  const names = circle.map(({ name }) => name).join(", ");
  const message = `in the file ${names} have each other's addresses, and none can move before the next one has`;
  const next = "correct the file if it has mixed them up; or give one of them a third address first";
  return [{ code: "E_NOT_MOVED", member: undefined, message, severity: "refuse", next }];
};

/** One cluster file has one supervisor, so a plan could not stop the members of the other one. */
export const hostKindHazards: HazardCheck = ({ spec, facts }) => {
  const left = spec.former.filter(
    ({ name, host }) =>
      facts.members[name] !== undefined && spec.members.every((member) => member.host.kind !== host.kind),
  );
  if (left.length === 0 || !hasClusterFile(spec)) return [];
  const message = "`hosts` has changed, but members cannot move between this machine and SSH hosts";
  const next = "write the earlier value again; to move the data, restore a backup into a cluster with another name";
  return [{ code: "E_NOT_MOVED", member: undefined, message, severity: "refuse", next }];
};
