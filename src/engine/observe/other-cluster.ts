/** Which other cluster of quorate has a member on a host. Pure. */
import type { Reachable } from "../../adapters/host/host.ts";
import { jsonIn } from "../../base/files/json.ts";
import type { MemberSpec, Spec } from "../../cluster-file/spec.ts";
import { configIn } from "./unit-command.ts";

export interface OtherCluster {
  readonly name: string;
  /** What it has in the place where the cluster file has the member. */
  readonly has: "unit" | "data";
}

/** The cluster whose unit or data the member would take. */
export function otherClusterAt(spec: Spec, { paths }: MemberSpec, host: Reachable): OtherCluster | undefined {
  const ofUnit = clusterOfUnit(host.texts[paths.unit] ?? "");
  if (ofUnit !== undefined && ofUnit !== spec.name) return { name: ofUnit, has: "unit" };
  const { data, otherClusters = {} } = host;
  if (data.kind !== "member") return undefined;
  const ofData = otherClustersOn(spec, host).find((name) => clusterIdIn(otherClusters[name]) === data.clusterId);
  return ofData === undefined ? undefined : { name: ofData, has: "data" };
}

/** The names of those that have a marker there. */
export const otherClustersOn = ({ name }: Spec, { otherClusters = {} }: Reachable): string[] =>
  Object.keys(otherClusters).filter((other) => other !== name);

/** Every release has written this description. */
const clusterOfUnit = (text: string): string | undefined =>
  configIn(text) && /^Description=etcd member \S+ of ([\w.-]+)$/m.exec(text)?.[1];

/** The format is not checked: a newer quorate of the other cluster must not stop this one. */
function clusterIdIn(marker: string | undefined): unknown {
  const value = jsonIn(marker ?? "");
  return typeof value === "object" && value !== null && "clusterId" in value ? value.clusterId : undefined;
}
