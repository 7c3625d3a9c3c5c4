/** What a connection leads to, as one tagged value, and the place of each member in it. Pure. */
import { specBehind, type Connection } from "./connection.ts";
import type { Machines } from "./machines.ts";
import type { MachinePlace, Place } from "./place.ts";
import type { MemberSpec, Spec } from "./spec.ts";
import type { Workload } from "./workload.ts";

export type ClusterTarget =
  | { readonly kind: "cluster-file"; readonly spec: Spec }
  | { readonly kind: "workload"; readonly workload: Workload }
  | { readonly kind: "machines"; readonly machines: Machines }
  /** A member of this machine that is only asked so far. `id` is the value of `--here`. */
  | { readonly kind: "this-machine"; readonly id: string }
  | { readonly kind: "endpoints" };

export function clusterTargetOf(connection: Connection): ClusterTarget {
  const { workload, machines, here } = connection;
  if (workload !== undefined) return { kind: "workload", workload };
  if (machines !== undefined) return { kind: "machines", machines };
  if (here !== undefined) return { kind: "this-machine", id: here };
  const spec = specBehind(connection);
  return spec === undefined ? { kind: "endpoints" } : { kind: "cluster-file", spec };
}

/** Whether the members were found where they run. Their owner has their definitions, and may change them at any time. */
export const wasFound = ({ workload, machines }: Connection): boolean => (workload ?? machines) !== undefined;

export function placeOf(spec: Spec, member: MemberSpec): Place {
  const found = spec.workload?.members ?? spec.machines?.members;
  if (found === undefined) return { kind: spec.service.kind, machine: member.host };
  return found.find(({ name }) => name === member.name)?.place ?? { kind: "none" };
}

export function machinePlaceOf(spec: Spec, member: MemberSpec): MachinePlace | undefined {
  const place = placeOf(spec, member);
  return "machine" in place ? place : undefined;
}

export const hasPlace = (spec: Spec, member: MemberSpec): boolean => placeOf(spec, member).kind !== "none";
