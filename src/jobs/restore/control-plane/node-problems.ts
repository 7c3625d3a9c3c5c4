/** What keeps a host from becoming a node of the saved control plane, and what is left to the operator. Pure. */
import { isIP } from "node:net";
import { posix } from "node:path";
import type { NodePrograms } from "../../../adapters/host/host.ts";
import { adviceWord } from "../../../base/errors/advice.ts";
import { lineOf } from "../../../base/versions/versions.ts";
import type { MemberSpec, Spec } from "../../../cluster-file/spec.ts";
import { contentOf, type ControlPlanePart } from "../../../data/backup/control-plane-part.ts";
import { textAt } from "../../../data/kubernetes/json.ts";
import { refuse, type Problem } from "../../../engine/plan/plan.ts";
import { podFor, savedAddresses } from "./node-configuration.ts";
import type { SavedControlPlane } from "./saved-control-plane.ts";
import { documentIn, etcdFlagOf } from "../../connect/discovery/saved-pods.ts";
import { startIn } from "../../../engine/observe/member-start.ts";

export const warning = (member: string | undefined, message: string, next: string): Problem => ({
  ...refuse("E_NEW_NODE", member, message, next),
  severity: "warn",
});

const setting = (part: ControlPlanePart, name: string): string => textAt(documentIn(part.clusterConfiguration), name);

export function programProblems(part: ControlPlanePart, name: string, { kubeadm, missing }: NodePrograms): Problem[] {
  const wanted = setting(part, "kubernetesVersion");
  const next = `install a container runtime there, and kubeadm and kubelet of Kubernetes ${wanted}`;
  if (missing.length > 0) return [refuse("E_NEW_NODE", name, `${name} has no ${missing.join(", no ")}`, next)];
  const minorOf = (version = ""): string | undefined => /\d+\.\d+/.exec(version)?.[0];
  if (minorOf(kubeadm) === minorOf(wanted)) return [];
  const message = `${name} has kubeadm ${kubeadm ?? "of an unknown version"}, and the backup is of Kubernetes ${wanted}`;
  return [refuse("E_NEW_NODE", name, message, next)];
}

/** The member in the cluster file must be the one that kubeadm is going to describe. */
export function placeProblems(part: ControlPlanePart, member: MemberSpec): Problem[] {
  const { name, peer, client, paths } = member;
  const problem = (message: string, next: string): Problem[] => [refuse("E_NEW_NODE", name, message, next)];
  if (!/^[a-z\d]([a-z\d.-]*[a-z\d])?$/.test(name))
    return problem(`${name} is no name for a node of Kubernetes`, "use the host's name, in lower case");
  const family = savedAddresses(part).map(isIP).find(Boolean) ?? 4;
  if (isIP(peer.address) !== family)
    return problem(`kubeadm needs an IPv${family} address for ${name}`, `write one in place of ${peer.address}`);
  const etcd = podFor(part, member, "etcd");
  const pairs = [
    ["peer URL", peer.url, etcdFlagOf(etcd, "initial-advertise-peer-urls").split(",")],
    ["client URL", client.url, etcdFlagOf(etcd, "advertise-client-urls").split(",")],
    ["data directory", paths.data, [etcd.onHost(etcdFlagOf(etcd, "data-dir")) ?? ""]],
    ["directory for certificates", paths.certificates, [posix.join(part.pki, "etcd")]],
  ] as const;
  return pairs.flatMap(([what, written, made]) =>
    (made as readonly string[]).includes(written)
      ? []
      : problem(`the ${what} of ${name} is ${written}, and its pod would have ${made[0]}`, "correct the cluster file"),
  );
}

/** @param version of the etcd on the nodes that are left */
export function versionProblems({ part, backup }: SavedControlPlane, version: string): Problem[] {
  const saved = startIn(part.manifests["etcd"] ?? "").version ?? version;
  if (lineOf(saved) === lineOf(version)) return [];
  const message = `new nodes would run etcd ${saved}, as in backup ${backup}, and the others have ${version}`;
  const next =
    "remove the nodes that have no etcd manifest from the cluster file, restore, and run `kubeadm join` on the removed nodes";
  return [refuse("E_NEW_NODE", undefined, message, next)];
}

/** What quorate cannot do for new nodes. */
export function leftToOperator({ members }: Spec, { part, backup, insteadOf }: SavedControlPlane): Problem[] {
  const endpoint = setting(part, "controlPlaneEndpoint");
  const host = /^\[?(.*?)\]?(:\d+)?$/.exec(endpoint)?.[1];
  const gone = part.nodes.filter((node) => !members.some(({ name }) => name === node));
  const isReached = members.some(({ peer }) =>
    endpoint === "" ? savedAddresses(part).includes(peer.address) : peer.address === host,
  );
  const usesKms = part.files.some((file) => /^[\s-]*"?kms"?:/m.test(contentOf(file).toString()));
  return [
    insteadOf !== undefined &&
      warning(
        undefined,
        `backup ${insteadOf} has no files of the control plane, so those of ${backup} are used`,
        "if the keys for encryption at rest were changed between them, put the right configuration on the nodes first",
      ),
    !isReached &&
      (endpoint === ""
        ? warning(
            undefined,
            `the cluster has no controlPlaneEndpoint, so its clients use ${savedAddresses(part).at(-1)}`,
            "change the server in each kubelet.conf and kubeconfig, and in the ConfigMaps kube-proxy and cluster-info",
          )
        : warning(
            undefined,
            `workers and kubectl reach the control plane at ${endpoint}, its controlPlaneEndpoint`,
            "make sure that it leads to the new hosts",
          )),
    gone.length > 0 &&
      warning(
        undefined,
        `the restored data has nodes that the cluster file does not name: ${gone.join(", ")}`,
        `if they are gone, run \`kubectl delete node ${gone.map(adviceWord).join(" ")}\` afterwards`,
      ),
    part.leftOut.length > 0 &&
      warning(
        undefined,
        `the control plane mounts what the backup does not have in full: ${part.leftOut.join(", ")}`,
        "put that on each new node first",
      ),
    usesKms &&
      warning(undefined, "the API server needs a KMS plugin, which no backup has", "start it on each new node first"),
  ].filter((problem) => problem !== false);
}
