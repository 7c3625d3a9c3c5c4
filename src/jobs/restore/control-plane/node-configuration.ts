/** What kubeadm is given to make one new node. Pure. */
import { posix } from "node:path";
import { stringify } from "yaml";
import type { MemberSpec } from "../../../cluster-file/spec.ts";
import type { ControlPlanePart } from "../../../data/backup/control-plane-part.ts";
import { stringifyJson, textAt, type Json } from "../../../data/kubernetes/json.ts";
import { newNodeFile, newNodeFolder } from "../../../engine/observe/new-node.ts";
import {
  documentIn,
  etcdFlagOf,
  flagOf,
  podIn,
  programs,
  serverAt,
  type SavedPod,
} from "../../connect/discovery/saved-pods.ts";

const savedPod = ({ manifests }: ControlPlanePart, program: string): SavedPod => podIn(manifests[program] ?? "");

/** The addresses of the node that was saved. */
export function savedAddresses(part: ControlPlanePart): string[] {
  const peerUrls = etcdFlagOf(savedPod(part, "etcd"), "initial-advertise-peer-urls");
  const peer = /^https?:\/\/\[?(.*?)\]?:\d+/.exec(peerUrls)?.[1];
  return [peer ?? "", flagOf(savedPod(part, "kube-apiserver"), "advertise-address")].filter((one) => one !== "");
}

/** The pod of a program as it is to run on the member's node: the saved one, with that node's name and address. */
export function podFor(part: ControlPlanePart, member: MemberSpec, program: string): SavedPod {
  const pod = savedPod(part, program);
  const old = savedAddresses(part).map(RegExp.escape);
  const address = new RegExp(`(?<=^|[=/,[])(${old.join("|")})(?=$|[\\],/]|:\\d+(?:$|[,/]))`, "g");
  const moved = pod.words.map((word) => (old.length === 0 ? word : word.replaceAll(address, member.peer.address)));
  if (program !== "etcd") return { ...pod, words: moved };
  const kept = moved.filter((word) => !/^--(name|initial-cluster(-state)?)=/.test(word));
  // With "existing", a member that loses its data founds no cluster of its own.
  const own = [`--initial-cluster=${member.name}=${member.peer.url}`, "--initial-cluster-state=existing"];
  return { ...pod, words: [...kept, ...own, `--name=${member.name}`] };
}

export const serverOf = (part: ControlPlanePart, member: MemberSpec): string =>
  serverAt(member.peer.address, savedPod(part, "kube-apiserver"));

/** Folders that kubelet does not create, although a pod does not start without them. */
export const mountedFolders = (part: ControlPlanePart): string[] =>
  programs
    .flatMap((program) => savedPod(part, program).extraVolumes)
    .flatMap(({ path, type }) =>
      type === "Directory" ? [path] : type === "FileOrCreate" ? [posix.dirname(path)] : [],
    );

/** Texts by their path on the node. The patches may have secrets, in flags or variables. */
export function configurationFiles(part: ControlPlanePart, member: MemberSpec): Map<string, string> {
  const patches = posix.join(newNodeFolder(member), "patches");
  const init = {
    apiVersion: textAt(documentIn(part.clusterConfiguration), "apiVersion"),
    kind: "InitConfiguration",
    localAPIEndpoint: {
      advertiseAddress: member.peer.address,
      bindPort: Number(flagOf(savedPod(part, "kube-apiserver"), "secure-port") || 6443),
    },
    // The Node of a known name is in the restored data, with the taints that it is meant to have.
    nodeRegistration: { name: member.name, ...(part.nodes.includes(member.name) && { taints: [] }) },
    patches: { directory: patches },
  };
  const documents = [stringify(init), part.clusterConfiguration, part.kubeletConfiguration];
  return new Map([
    ...programs.map((program): [string, string] => [
      posix.join(patches, `${program}+strategic.json`),
      stringifyJson(patchOf(program, podFor(part, member, program))),
    ]),
    [newNodeFile(member), documents.map((text) => `${text.trimEnd()}\n`).join("---\n")],
  ]);
}

/** Kubernetes' own guide turns encryption at rest on by editing the manifest, which kubeadm's configuration misses. */
function patchOf(name: string, { container, words, extraVolumes }: SavedPod): Json {
  const kept = Object.entries(container).filter(([field]) => ["image", "env", "resources"].includes(field));
  const volumeMounts = extraVolumes.flatMap(({ mounts }) => mounts);
  const volumes = extraVolumes.map(({ volume }) => volume);
  return { spec: { containers: [{ name, ...Object.fromEntries(kept), command: words, volumeMounts }], volumes } };
}
