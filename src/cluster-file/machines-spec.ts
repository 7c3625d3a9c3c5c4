/** The spec of members that were found on machines, for the plans that repair them. */
import type { Connection } from "./connection.js";
import { foundMember, specOfFound } from "./found-spec.js";
import type { MachineMember, Machines } from "./machines.js";
import type { MemberSpec, ServiceSpec, Spec } from "./spec.js";

export function specOfMachines(connection: Connection, machines: Machines, records: string): Spec {
  const [first] = machines.members;
  const settings = first.place.kind === "unit" ? first.place.settings : undefined;
  const platform = first.place.kind === "unit" ? "systemd" : "kubeadm";
  const parts = { members: machines.members.map(memberOnMachine), service: serviceOf(first), settings, records };
  return specOfFound({ ...connection, machines, platform }, parts);
}

export const serviceOf = ({ place, user, group }: Pick<MachineMember, "place" | "user" | "group">): ServiceSpec => ({
  kind: place.kind,
  user,
  group,
  openFiles: 0,
  memoryMax: undefined,
});

export function memberOnMachine(member: MachineMember): MemberSpec {
  const { place } = member;
  if (place.kind === "static-pod") return foundMember(member, { ...member, manifest: place.manifest });
  return { ...foundMember(member, member), unit: place.unit };
}
