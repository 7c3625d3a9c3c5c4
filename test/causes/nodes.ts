/** A cluster of kubeadm with the members a, b and c, as plain values. */
import type { Reachable, ServiceFact } from "../../src/adapters/host/host.ts";
import type { NodeFact } from "../../src/adapters/host/node.ts";
import { parseSpec } from "../../src/cluster-file/load.ts";
import type { EndpointObservation, Observation } from "../../src/engine/observe/observation.ts";
import type { Answers } from "../../src/engine/diagnosis/evidence/of-observation.ts";
import { answering, hostWith } from "./evidence.ts";

export const kubeadmFile = "name: etcd\nhosts: kubeadm\nmembers: { a: 10.64.3.7, b: 10.64.3.8, c: 10.64.3.9 }\n";
export const kubeadmSpec = parseSpec(kubeadmFile, { file: "/home/me/cluster.yaml", cwd: "/home/me" });

export const listed = kubeadmSpec.members.map(({ name, peer, client }, index) => ({
  id: String(index + 1),
  name,
  isLearner: false,
  peerUrls: [peer.url],
  clientUrls: [client.url],
}));

const soundNode: NodeFact = {
  manifest: "placed",
  hasKubelet: true,
  dataSince: 1,
  markedAt: 2,
  controlPlane: [{ program: "kube-apiserver", manifest: "placed", runs: true }],
  manifestCopies: [],
  apiServer: { ready: "yes" },
};

export interface NodeChange {
  readonly node?: Partial<NodeFact>;
  readonly service?: Partial<ServiceFact>;
  readonly host?: Partial<Reachable>;
  readonly endpoint?: EndpointObservation;
}

/** Member a leads, and only c is changed. */
export function answersWith({ node, service, host, endpoint }: NodeChange = {}, members = listed): Answers {
  const serving = (id: string) => answering(id, "1", { listing: { clusterId: "c1", members } });
  const pod = { enabled: true, restarts: 1 };
  const observation: Observation = {
    at: Date.now(),
    trust: {},
    hosts: {
      a: hostWith("1", pod, { node: soundNode }),
      b: hostWith("2", pod, { node: soundNode }),
      c: hostWith("3", { ...pod, ...service }, { node: { ...soundNode, ...node }, ...host }),
    },
    etcd: { a: serving("1"), b: serving("2"), c: endpoint ?? serving("3") },
  };
  const read = { tookMilliseconds: 1 };
  return { spec: kubeadmSpec, observation, reads: { a: read, b: read, c: endpoint ? undefined : read } };
}
