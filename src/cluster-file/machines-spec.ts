/** The spec of members that were found on machines, for the plans that repair them. */
import type { Connection } from "./connection.ts";
import { foundMember, specOfFound } from "./found-spec.ts";
import type { MachineMember, Machines } from "./machines.ts";
import type { MemberSpec, ServiceSpec, Spec } from "./spec.ts";

export function specOfMachines(connection: Connection, machines: Machines, records: string): Spec {
  const [first] = machines.members;
  const settings = first.place.definition?.settings;
  const parts = { members: machines.members.map(memberOnMachine), service: serviceOf(first), settings, records };
  return specOfFound({ ...connection, machines, platform: first.platform }, parts);
}

export const serviceOf = ({ place, user, group }: Pick<MachineMember, "place" | "user" | "group">): ServiceSpec => ({
  kind: place.kind,
  user,
  group,
  openFiles: 0,
  memoryMax: undefined,
});

export const memberOnMachine = (member: MachineMember): MemberSpec => foundMember(member, member);
