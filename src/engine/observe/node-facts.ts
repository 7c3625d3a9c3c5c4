/** The facts of a member that is repaired in place. Whatever its owner has installed is as desired. */
import { clusterIdOf } from "../../adapters/etcd/identity.ts";
import type { NodeFact, Reachable } from "../../adapters/host/host.ts";
import { ownersConfig } from "../../adapters/host/places/supervisors.ts";
import { digestOf } from "../../base/files/digest.ts";
import type { MemberFacts } from "./facts.ts";
import { dataAgeOn } from "./in-place.ts";
import { readMarker } from "./member-marker.ts";

type NodeFacts = Pick<
  MemberFacts,
  "unit" | "config" | "adopted" | "drift" | "occupied" | "marker" | "controlPlane" | "apiServer" | "trust"
>;

/** They replace the usual facts of these names. Empty for a member that quorate has installed. */
export function nodeFacts(host: Reachable, clusterId: string): Partial<NodeFacts> {
  const { node, service, marker, data } = host;
  const age = dataAgeOn(host);
  if (age === undefined) return {};
  const { markedAt = 0, dataSince = 0 } = age;
  // The first member's marker is kept newer than its data, so that what it founds without data stands out.
  const isFirst = data.kind === "member" && data.clusterId === clusterIdOf([data.memberId]);
  const isMarked = readMarker(marker)?.clusterId === clusterId && (!isFirst || markedAt >= dataSince);
  return {
    unit: node?.manifest === "absent" ? "absent" : digestOf(""),
    config: service.config === undefined ? "" : ownersConfig,
    trust: "ok",
    marker: isMarked ? "yes" : "no",
    adopted: undefined,
    drift: undefined,
    occupied: undefined,
    ...(node !== undefined &&
      node.controlPlane.length > 0 && { controlPlane: controlPlaneOf(node), apiServer: node.apiServer.ready }),
  };
}

function controlPlaneOf({ controlPlane }: NodeFact): NonNullable<MemberFacts["controlPlane"]> {
  if (controlPlane.every(({ manifest, runs }) => manifest === "stopped" && !runs)) return "stopped";
  return controlPlane.some(({ manifest }) => manifest === "stopped") ? "partly-stopped" : "started";
}
