/** The nodes of a cluster of kubeadm. Their manifests and certificates are not compared with anything. */
import { byHand, quorate } from "../../base/errors/advice.ts";
import type { MemberSpec } from "../../cluster-file/spec.ts";
import { hasPlace } from "../../cluster-file/target.ts";
import { platformOfCluster } from "../../platforms/of-cluster.ts";
import { reachableHost, servingIn, type Observation } from "../observe/observation.ts";
import { newNodeFile } from "../observe/new-node.ts";
import { deviates, notSeen, transient, type Deviation } from "./deviation.ts";
import type { Evidence, Expectation } from "./expectation.ts";

/** A member is back when the API server on its node is ready. Nothing for other clusters. */
export function apiServerDeviations({ spec, rebuild, only }: Expectation, { observation }: Evidence): Deviation[] {
  if (platformOfCluster(spec).hasControlPlane !== true) return [];
  const meant = rebuild === undefined || rebuild === "" ? only : [rebuild];
  return spec.members
    .filter(({ name }) => meant?.includes(name) !== false && observation.etcd[name]?.state === "serving")
    .flatMap((member) => ofControlPlane(member, observation));
}

function ofControlPlane(member: MemberSpec, observation: Observation): Deviation[] {
  const { name } = member;
  const { controlPlane = [], apiServer } = reachableHost(observation, name)?.node ?? {};
  const stopped = controlPlane.filter(({ manifest }) => manifest === "stopped").map(({ program }) => program);
  const remedies = [byHand`run ${quorate("up")}`];
  if (stopped.length > 0) return [{ ...deviates(name, "a control plane", `${stopped.join(", ")} stopped`), remedies }];
  if (apiServer?.ready !== "no" && reachableHost(observation, name)?.texts[newNodeFile(member)] !== undefined)
    return [{ ...deviates(name, "a registered node", "one that a restore has not finished"), remedies }];
  if (controlPlane.length === 0 || apiServer?.ready !== "no") return [];
  return [{ ...transient(deviates(name, "a ready API server", apiServer.why)), remedies }];
}

/** Its node has no manifest, and the member list is known not to have it. */
export function awaitsJoin({ name, peer }: MemberSpec, observation: Observation): boolean {
  const lists = servingIn(observation.etcd).flatMap(({ listing }) => listing ?? []);
  const isListed = lists.some(({ members }) => members.some(({ peerUrls }) => peerUrls.includes(peer.url)));
  return reachableHost(observation, name)?.node?.manifest === "absent" && lists.length > 0 && !isListed;
}

/** Every member that has a place runs, and has the member marker. A static pod has its manifest in place. */
export const podDeviations = ({ spec }: Expectation, { observation }: Evidence): Deviation[] =>
  spec.members.flatMap((member): Deviation[] => {
    const { name } = member;
    if (!hasPlace(spec, member)) return [];
    const host = reachableHost(observation, name);
    if (host === undefined) return [notSeen(name, "a running process", "its host cannot be reached")];
    const { state } = host.service;
    const { manifest = "placed" } = host.node ?? {};
    return [
      ...(manifest === "placed" ? [] : [deviates(name, "a manifest in kubelet's directory", "none")]),
      ...(state === "running" ? [] : [transient(deviates(name, "a running process", state))]),
      ...(host.marker === undefined ? [deviates(name, "the member marker", "none")] : []),
    ];
  });

/** Nothing of quorate is left, and no pod stays stopped by it. */
export const givenBackDeviations = ({ spec, givenUp = [] }: Expectation, { observation }: Evidence): Deviation[] =>
  spec.members.flatMap(({ name }): Deviation[] => {
    const host = reachableHost(observation, name);
    if (host === undefined)
      return givenUp.includes(name) ? [] : [notSeen(name, "nothing of quorate", "its node cannot be reached")];
    const manifests = [host.node?.manifest, ...(host.node?.controlPlane ?? []).map(({ manifest }) => manifest)];
    return [
      ...(manifests.includes("stopped") ? [deviates(name, "all manifests in kubelet's directory", "one outside")] : []),
      ...(host.marker === undefined ? [] : [deviates(name, "nothing of quorate", "the member marker")]),
    ];
  });
