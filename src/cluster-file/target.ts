/** What a connection leads to, as one tagged value, and the place of each member in it. Pure. */
import { specBehind, type Connection } from "./connection.js";
import type { Machines } from "./machines.js";
import type { Place } from "./place.js";
import type { MemberSpec, ServiceSpec, Spec } from "./spec.js";
import type { Workload } from "./workload.js";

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
  if (found === undefined) return placeInFile(spec.service, member);
  return found.find(({ name }) => name === member.name)?.place ?? { kind: "none" };
}

export const hasPlace = (spec: Spec, member: MemberSpec): boolean => placeOf(spec, member).kind !== "none";

function placeInFile({ kind }: ServiceSpec, { host, paths }: MemberSpec): Place {
  if (kind === "static-pod") return { kind, machine: host, manifest: paths.unit };
  return host.kind === "local" ? { kind: "process" } : { kind: "own-unit", machine: host };
}
